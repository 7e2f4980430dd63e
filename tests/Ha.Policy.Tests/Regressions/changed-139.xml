<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="2000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="ignore" />
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="attributes-n1">
          <nvpair id="node-n1-color" name="color" value="blue" />
        </instance_attributes>
      </node>
      <node id="2" uname="n2">
        <instance_attributes id="attributes-n2"></instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="r1" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="r1-stop-0" name="stop" interval="0s" timeout="20s" on-fail="block" />
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="l3" rsc="r1" node="n1" score="500" />
      <rsc_location id="l2" rsc="r1">
        <rule id="l2-r" score="1">
          <expression id="l2-e" attribute="#uname" operation="ne" value="red" />
        </rule>
      </rsc_location>
      <rsc_location id="l1" rsc="r1">
        <rule id="l1-r" score="-10">
          <expression id="l1-e" attribute="#uname" operation="eq" value="n1" />
        </rule>
      </rsc_location>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults"></meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources></lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-n1"></instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources></lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-n2"></instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
