<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="2000000">
  <configuration>
    <crm_config />
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="attributes-n1">
          <nvpair id="node-n1-standby" name="standby" value="on" />
        </instance_attributes>
      </node>
      <node id="2" uname="n2">
        <instance_attributes id="attributes-n2">
          <nvpair id="node-n2-color" name="color" value="red" />
          <nvpair id="node-n2-maintenance" name="maintenance" value="true" />
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="r1" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="r1-meta">
          <nvpair id="r1-meta-resource-stickiness" name="resource-stickiness" value="50" />
          <nvpair id="r1-meta-migration-threshold" name="migration-threshold" value="1" />
        </meta_attributes>
        <operations>
          <op id="r1-monitor-10" name="monitor" interval="10s" timeout="20s" />
          <op id="r1-start-0" name="start" interval="0s" timeout="20s" on-fail="stop" />
          <op id="r1-monitor-40" name="monitor" interval="40s" timeout="20s" on-fail="stop" />
        </operations>
      </primitive>
      <primitive id="r2" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="r2-meta">
          <nvpair id="r2-meta-target-role" name="target-role" value="Stopped" />
          <nvpair id="r2-meta-maintenance" name="maintenance" value="true" />
        </meta_attributes>
        <operations>
          <op id="r2-monitor-10" name="monitor" interval="10s" timeout="20s" />
        </operations>
      </primitive>
      <primitive id="r3" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="r3-meta">
          <nvpair id="r3-meta-is-managed" name="is-managed" value="false" />
        </meta_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="l1" rsc="r1" node="n2" score="100" />
      <rsc_location id="lr" rsc="r2">
        <rule id="lr-r" score="-10" boolean-op="and">
          <expression id="lr-e1" attribute="level" operation="lt" value="2.5" />
          <expression id="lr-e2" attribute="color" operation="not_defined" />
        </rule>
      </rsc_location>
      <rsc_order id="o1" first="r1" then="r3" kind="Optional" />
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
            <lrm_rsc_op id="r1_start_0" operation_key="r1_start_0" operation="start" crm_feature_set="3.0.14" transition-key="1:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:1;1:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="1" rc-code="1" op-status="0" interval="0" last-rc-change="1999990" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="4:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;4:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r2_start_0" operation_key="r2_start_0" operation="start" crm_feature_set="3.0.14" transition-key="5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r2_monitor_10000" operation_key="r2_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="6" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-n1">
          <nvpair id="status-n1-fail-count-r1#start_0" name="fail-count-r1#start_0" value="INFINITY" />
          <nvpair id="status-n1-last-failure-r1#start_0" name="last-failure-r1#start_0" value="1999990" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r1_start_0" operation_key="r1_start_0" operation="start" crm_feature_set="3.0.14" transition-key="2:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;2:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r1_stop_0" operation_key="r1_stop_0" operation="stop" crm_feature_set="3.0.14" transition-key="3:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;3:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r3_start_0" operation_key="r3_start_0" operation="start" crm_feature_set="3.0.14" transition-key="8:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;8:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-n2"></instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
