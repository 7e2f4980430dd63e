<?xml version="1.0" encoding="utf-8"?>
<key id="df78011d-cfe8-42eb-a2a7-27a943479891" version="1">
  <creationDate>2026-12-29T14:06:52.1723410+00:00</creationDate>
  <activationDate>2026-12-28T14:06:52.1723410+00:00</activationDate>
  <expirationDate>2076-12-29T14:06:52.1723410+00:00</expirationDate>
  <descriptor deserializerType="Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption.ConfigurationModel.AuthenticatedEncryptorDescriptorDeserializer, Microsoft.AspNetCore.DataProtection, Version=10.0.0.0, Culture=neutral, PublicKeyToken=adb9793829ddae60">
    <descriptor>
      <encryption algorithm="AES_256_CBC" />
      <validation algorithm="HMACSHA256" />
      <masterKey p4:requiresEncryption="true" xmlns:p4="http://schemas.asp.net/2015/03/dataProtection">
        <value>SpTCAwtKrpBrtqwx3BMK/2QgUn7UqNPP1FOsXXSJCOR990dmfBc9XJxWYrBUGTHM3debbsP/FoqqL5NYQZx+pQ==</value>
      </masterKey>
    </descriptor>
  </descriptor>
</key>