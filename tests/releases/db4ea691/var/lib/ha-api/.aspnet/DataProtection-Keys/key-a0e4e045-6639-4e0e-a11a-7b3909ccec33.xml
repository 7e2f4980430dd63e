<?xml version="1.0" encoding="utf-8"?>
<key id="a0e4e045-6639-4e0e-a11a-7b3909ccec33" version="1">
  <creationDate>2026-12-26T09:59:54.6029914Z</creationDate>
  <activationDate>2026-12-26T09:59:54.6029914Z</activationDate>
  <expirationDate>2027-03-26T09:59:54.6029914Z</expirationDate>
  <descriptor deserializerType="Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption.ConfigurationModel.AuthenticatedEncryptorDescriptorDeserializer, Microsoft.AspNetCore.DataProtection, Version=10.0.0.0, Culture=neutral, PublicKeyToken=adb9793829ddae60">
    <descriptor>
      <encryption algorithm="AES_256_CBC" />
      <validation algorithm="HMACSHA256" />
      <masterKey p4:requiresEncryption="true" xmlns:p4="http://schemas.asp.net/2015/03/dataProtection">
        <!-- Warning: the key below is in an unencrypted form. -->
        <value>G2t5lQ13L7pJwBIE3iZNaHzLY2exd6ClKtY8rwKRmOwG//90zxQmmORYCidcV5DwI0YdFar+9CNyJeUk+AEZng==</value>
      </masterKey>
    </descriptor>
  </descriptor>
</key>