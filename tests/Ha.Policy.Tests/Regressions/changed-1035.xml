<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="2000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="ignore" />
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="true" />
        <nvpair id="option-symmetric-cluster" name="symmetric-cluster" value="false" />
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="attributes-n1"></instance_attributes>
      </node>
      <node id="2" uname="n2" />
      <node id="3" uname="n3" />
      <node id="4" uname="n4">
        <instance_attributes id="attributes-n4"></instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="r1" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="r1-meta">
          <nvpair id="r1-meta-resource-stickiness" name="resource-stickiness" value="5" />
          <nvpair id="r1-meta-multiple-active" name="multiple-active" value="block" />
        </meta_attributes>
        <operations>
          <op id="r1-monitor-10" name="monitor" interval="10s" timeout="20s" />
          <op id="r1-monitor-40" name="monitor" interval="40s" timeout="20s" on-fail="stop" />
          <op id="r1-stop-0" name="stop" interval="0s" timeout="20s" on-fail="stop" />
        </operations>
      </primitive>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="Fencing-m" name="monitor" interval="60s" timeout="20s" />
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="e-r1-n2" rsc="r1" node="n2" score="10" />
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults"></meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_monitor_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="Fencing_start_0" operation_key="Fencing_start_0" operation="start" crm_feature_set="3.0.14" transition-key="5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="Fencing_monitor_60000" operation_key="Fencing_monitor_60000" operation="monitor" crm_feature_set="3.0.14" transition-key="6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:1;6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="6" rc-code="1" op-status="0" interval="60000" last-rc-change="1999990" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r1_monitor_0" operation_key="r1_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-n1">
          <nvpair id="status-n1-shutdown" name="shutdown" value="1500000000" />
          <nvpair id="status-n1-standby" name="standby" value="true" />
          <nvpair id="status-n1-fail-count-Fencing#monitor_60000" name="fail-count-Fencing#monitor_60000" value="1" />
          <nvpair id="status-n1-last-failure-Fencing#monitor_60000" name="last-failure-Fencing#monitor_60000" value="1999990" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_monitor_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r1_start_0" operation_key="r1_start_0" operation="start" crm_feature_set="3.0.14" transition-key="8:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;8:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r1_monitor_10000" operation_key="r1_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="9:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;9:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="9" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
            <lrm_rsc_op id="r1_monitor_30000" operation_key="r1_monitor_30000" operation="monitor" crm_feature_set="3.0.14" transition-key="10:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="1:0;10:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="10" rc-code="0" op-status="1" interval="30000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-n2"></instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="3" uname="n3" in_ccm="true" crmd="offline" join="member" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_monitor_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="3:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;3:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r1_monitor_0" operation_key="r1_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="11:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;11:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="11" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r1_start_0" operation_key="r1_start_0" operation="start" crm_feature_set="3.0.14" transition-key="12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r1_monitor_10000" operation_key="r1_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="13:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;13:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="13" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
            <lrm_rsc_op id="r1_monitor_40000" operation_key="r1_monitor_40000" operation="monitor" crm_feature_set="3.0.14" transition-key="14:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;14:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="14" rc-code="0" op-status="0" interval="40000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="3">
        <instance_attributes id="status-n3"></instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
