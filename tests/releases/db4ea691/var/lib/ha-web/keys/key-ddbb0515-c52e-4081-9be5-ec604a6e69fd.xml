<?xml version="1.0" encoding="utf-8"?>
<key id="ddbb0515-c52e-4081-9be5-ec604a6e69fd" version="1">
  <creationDate>2026-12-26T09:59:51.5532803+00:00</creationDate>
  <activationDate>2026-12-25T09:59:51.5532803+00:00</activationDate>
  <expirationDate>2076-12-26T09:59:51.5532803+00:00</expirationDate>
  <descriptor deserializerType="Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption.ConfigurationModel.AuthenticatedEncryptorDescriptorDeserializer, Microsoft.AspNetCore.DataProtection, Version=10.0.0.0, Culture=neutral, PublicKeyToken=adb9793829ddae60">
    <descriptor>
      <encryption algorithm="AES_256_CBC" />
      <validation algorithm="HMACSHA256" />
      <masterKey p4:requiresEncryption="true" xmlns:p4="http://schemas.asp.net/2015/03/dataProtection">
        <value>QabDemFNr8da03H+TEFG3rv14H0f1ZHPmbnih7nnWl/a5AsY0tQ5d8rvx06L/NZuJbw6JrrpTUZ3Zwe2U25mfw==</value>
      </masterKey>
    </descriptor>
  </descriptor>
</key>