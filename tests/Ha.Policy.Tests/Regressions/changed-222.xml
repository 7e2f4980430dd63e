<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0" have-quorum="0" dc-uuid="1" execution-date="2000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="freeze" />
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="true" />
        <nvpair id="option-enable-startup-probes" name="enable-startup-probes" value="false" />
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="attributes-n1">
          <nvpair id="node-n1-color" name="color" value="blue" />
        </instance_attributes>
      </node>
      <node id="2" uname="n2">
        <instance_attributes id="attributes-n2">
          <nvpair id="node-n2-color" name="color" value="blue" />
          <nvpair id="node-n2-level" name="level" value="1" />
        </instance_attributes>
      </node>
      <node id="3" uname="n3">
        <instance_attributes id="attributes-n3"></instance_attributes>
      </node>
    </nodes>
    <resources>
      <group id="g1">
        <primitive id="r2" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="r2-monitor-10" name="monitor" interval="10s" timeout="20s" />
            <op id="r2-monitor-30" name="monitor" interval="30s" timeout="20s" enabled="false" />
          </operations>
        </primitive>
        <primitive id="r3" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="r3-meta">
            <nvpair id="r3-meta-priority" name="priority" value="5" />
            <nvpair id="r3-meta-resource-stickiness" name="resource-stickiness" value="0" />
          </meta_attributes>
          <operations>
            <op id="r3-monitor-20" name="monitor" interval="20s" timeout="20s" />
            <op id="r3-monitor-50" name="monitor" interval="50s" timeout="20s" role="Stopped" />
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints></constraints>
    <rsc_defaults>
      <meta_attributes id="defaults"></meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-n1"></instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r3_start_0" operation_key="r3_start_0" operation="start" crm_feature_set="3.0.14" transition-key="4:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;4:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r3_stop_0" operation_key="r3_stop_0" operation="stop" crm_feature_set="3.0.14" transition-key="5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-n2"></instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="3" uname="n3" in_ccm="false" crmd="offline" join="down" expected="down">
      <lrm id="3" />
      <transient_attributes id="3">
        <instance_attributes id="status-n3"></instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
