<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="2000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="stop" />
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="false" />
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="attributes-n1">
          <nvpair id="node-n1-standby" name="standby" value="on" />
        </instance_attributes>
      </node>
      <node id="2" uname="n2">
        <instance_attributes id="attributes-n2">
          <nvpair id="node-n2-standby" name="standby" value="on" />
        </instance_attributes>
      </node>
      <node id="3" uname="n3">
        <instance_attributes id="attributes-n3"></instance_attributes>
      </node>
    </nodes>
    <resources>
      <template id="template1" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="r5-monitor-10" name="monitor" interval="10s" timeout="20s" />
          <op id="r5-start-0" name="start" interval="0s" timeout="20s" on-fail="stop" />
        </operations>
      </template>
      <primitive id="r1" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="r1-monitor-10" name="monitor" interval="10s" timeout="20s" />
          <op id="r1-monitor-40" name="monitor" interval="40s" timeout="20s" on-fail="fence" />
        </operations>
      </primitive>
      <group id="g2">
        <primitive id="r3" class="ocf" provider="pacemaker" type="Dummy"></primitive>
        <primitive id="r4" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="r4-meta">
            <nvpair id="r4-meta-target-role" name="target-role" value="Stopped" />
            <nvpair id="r4-meta-restart-type" name="restart-type" value="restart" />
          </meta_attributes>
          <operations>
            <op id="r4-stop-0" name="stop" interval="0s" timeout="20s" on-fail="ignore" />
            <op id="r4-start-0" name="start" interval="0s" timeout="20s" on-fail="block" />
          </operations>
        </primitive>
        <primitive id="r5" template="template1">
          <meta_attributes id="r5-meta">
            <nvpair id="r5-meta-priority" name="priority" value="5" />
            <nvpair id="r5-meta-multiple-active" name="multiple-active" value="block" />
          </meta_attributes>
        </primitive>
        <meta_attributes id="g2-meta">
          <nvpair id="g2-meta-priority" name="priority" value="7" />
        </meta_attributes>
      </group>
      <clone id="c6">
        <meta_attributes id="c6-meta">
          <nvpair id="c6-meta-interleave" name="interleave" value="true" />
        </meta_attributes>
        <primitive id="r7" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="r7-monitor-10" name="monitor" interval="10s" timeout="20s" />
          </operations>
        </primitive>
      </clone>
      <clone id="c8">
        <meta_attributes id="c8-meta">
          <nvpair id="c8-meta-interleave" name="interleave" value="true" />
          <nvpair id="c8-meta-clone-max" name="clone-max" value="1" />
        </meta_attributes>
        <primitive id="r9" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="r9-monitor-10" name="monitor" interval="10s" timeout="20s" />
            <op id="r9-stop-0" name="stop" interval="0s" timeout="20s" on-fail="standby" />
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="l1" rsc="r1" node="n3" score="-50" />
      <rsc_colocation id="t1" rsc="r1" with-rsc="c8" score="INFINITY" />
      <rsc_order id="o1" first="r1" then="r4" kind="Mandatory" symmetrical="false" />
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="default-resource-stickiness" name="resource-stickiness" value="1" />
        <nvpair id="default-migration-threshold" name="migration-threshold" value="3" />
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-n1"></instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r1_monitor_0" operation_key="r1_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r1_start_0" operation_key="r1_start_0" operation="start" crm_feature_set="3.0.14" transition-key="3:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;3:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r1_monitor_40000" operation_key="r1_monitor_40000" operation="monitor" crm_feature_set="3.0.14" transition-key="4:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;4:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="4" rc-code="0" op-status="0" interval="40000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
            <lrm_rsc_op id="r1_monitor_10000" operation_key="r1_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="5" rc-code="7" op-status="0" interval="10000" last-rc-change="1999990" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="8:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;8:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="12:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;12:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="12" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r5_monitor_0" operation_key="r5_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="16:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;16:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="16" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r7_start_0" operation_key="r7_start_0" operation="start" crm_feature_set="3.0.14" transition-key="21:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;21:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="21" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r7_monitor_10000" operation_key="r7_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="22:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;22:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="22" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r9" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r9_last_failure_0" operation_key="r9_stop_0" operation="stop" crm_feature_set="3.0.14" transition-key="27:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:1;27:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="27" rc-code="1" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r9_start_0" operation_key="r9_start_0" operation="start" crm_feature_set="3.0.14" transition-key="28:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;28:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="28" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-n2">
          <nvpair id="status-n2-fail-count-r1#monitor_10000" name="fail-count-r1#monitor_10000" value="2" />
          <nvpair id="status-n2-last-failure-r1#monitor_10000" name="last-failure-r1#monitor_10000" value="1999990" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r1_monitor_0" operation_key="r1_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="6:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;6:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="9:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;9:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="13:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;13:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="13" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r5_start_0" operation_key="r5_start_0" operation="start" crm_feature_set="3.0.14" transition-key="17:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;17:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="17" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r5_monitor_10000" operation_key="r5_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="18:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;18:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="18" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r7_start_0" operation_key="r7_start_0" operation="start" crm_feature_set="3.0.14" transition-key="23:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;23:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="23" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r7_monitor_10000" operation_key="r7_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="24:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;24:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="24" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r9" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r9_start_0" operation_key="r9_start_0" operation="start" crm_feature_set="3.0.14" transition-key="29:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;29:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="29" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="3">
        <instance_attributes id="status-n3"></instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
