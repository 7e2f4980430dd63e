<?xml version="1.0" encoding="utf-8"?>
<key id="479f4270-c833-4478-bafa-ecb1497cc1a2" version="1">
  <creationDate>2027-01-05T12:26:01.1950455+00:00</creationDate>
  <activationDate>2027-01-04T12:26:01.1950455+00:00</activationDate>
  <expirationDate>2077-01-05T12:26:01.1950455+00:00</expirationDate>
  <descriptor deserializerType="Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption.ConfigurationModel.AuthenticatedEncryptorDescriptorDeserializer, Microsoft.AspNetCore.DataProtection, Version=10.0.0.0, Culture=neutral, PublicKeyToken=adb9793829ddae60">
    <descriptor>
      <encryption algorithm="AES_256_CBC" />
      <validation algorithm="HMACSHA256" />
      <masterKey p4:requiresEncryption="true" xmlns:p4="http://schemas.asp.net/2015/03/dataProtection">
        <value>hexUDVcNwn/OsEW5/+ovEbvyrbuuyn6QgYXTvEjf7qOdUr+OYrgpym5No67Gwem9ssvmCwKjnEdF/qXqjcA4wg==</value>
      </masterKey>
    </descriptor>
  </descriptor>
</key>