<?xml version="1.0" encoding="utf-8"?>
<key id="15546e71-1ee0-416d-9180-e661724b18f4" version="1">
  <creationDate>2026-12-31T09:36:58.5173521+00:00</creationDate>
  <activationDate>2026-12-30T09:36:58.5173521+00:00</activationDate>
  <expirationDate>2076-12-31T09:36:58.5173521+00:00</expirationDate>
  <descriptor deserializerType="Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption.ConfigurationModel.AuthenticatedEncryptorDescriptorDeserializer, Microsoft.AspNetCore.DataProtection, Version=10.0.0.0, Culture=neutral, PublicKeyToken=adb9793829ddae60">
    <descriptor>
      <encryption algorithm="AES_256_CBC" />
      <validation algorithm="HMACSHA256" />
      <masterKey p4:requiresEncryption="true" xmlns:p4="http://schemas.asp.net/2015/03/dataProtection">
        <value>wRAFDqQYNnT1inSJsDWKwOT9Ytt+g83l3KPHSsro8BO1UD1ZondUrKaIcD4mOOVHXGWwlQ+hCQgM0mfxSA1sEg==</value>
      </masterKey>
    </descriptor>
  </descriptor>
</key>