<!-- The native compiler keeps the entry point of every assembly for reflection, and with it the whole agent. -->
<linker>
  <assembly fullname="ha-agent">
    <type fullname="Program">
      <method signature="System.Int32 &lt;Main&gt;$(System.String[])" body="remove" />
    </type>
  </assembly>
</linker>
