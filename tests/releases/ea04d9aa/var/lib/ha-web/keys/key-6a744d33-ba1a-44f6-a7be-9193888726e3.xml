<?xml version="1.0" encoding="utf-8"?>
<key id="6a744d33-ba1a-44f6-a7be-9193888726e3" version="1">
  <creationDate>2027-01-10T09:56:56.7383244+00:00</creationDate>
  <activationDate>2027-01-09T09:56:56.7383244+00:00</activationDate>
  <expirationDate>2077-01-10T09:56:56.7383244+00:00</expirationDate>
  <descriptor deserializerType="Microsoft.AspNetCore.DataProtection.AuthenticatedEncryption.ConfigurationModel.AuthenticatedEncryptorDescriptorDeserializer, Microsoft.AspNetCore.DataProtection, Version=10.0.0.0, Culture=neutral, PublicKeyToken=adb9793829ddae60">
    <descriptor>
      <encryption algorithm="AES_256_CBC" />
      <validation algorithm="HMACSHA256" />
      <masterKey p4:requiresEncryption="true" xmlns:p4="http://schemas.asp.net/2015/03/dataProtection">
        <value>n2kn3MRQMcOXvS45k0zQ9QF+IhvFL46uKXi53GUTcUdbBh7FcMW/tlKR3nxwqhEPn/+JLxa/Bp7bMjqI/n7w8A==</value>
      </masterKey>
    </descriptor>
  </descriptor>
</key>