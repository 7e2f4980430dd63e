<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="2000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="ignore" />
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="true" />
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="attributes-n1"></instance_attributes>
      </node>
      <node id="2" uname="n2">
        <instance_attributes id="attributes-n2">
          <nvpair id="node-n2-level" name="level" value="INFINITY" />
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="r1" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="r1-monitor-10" name="monitor" interval="10s" timeout="20s" />
          <op id="r1-start-0" name="start" interval="0s" timeout="20s" on-fail="block" />
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="lr" node="n1" score="-INFINITY" resource-discovery="always">
        <resource_set id="lr-s">
          <resource_ref id="r1" />
        </resource_set>
      </rsc_location>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults"></meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r1_monitor_0" operation_key="r1_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-n1">
          <nvpair id="status-n1-shutdown" name="shutdown" value="1500000000" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker" />
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-n2"></instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
