<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="2000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="stop" />
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="true" />
        <nvpair id="option-start-failure-is-fatal" name="start-failure-is-fatal" value="false" />
        <nvpair id="option-stop-orphan-actions" name="stop-orphan-actions" value="false" />
        <nvpair id="option-priority-fencing-delay" name="priority-fencing-delay" value="15s" />
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="attributes-n1"></instance_attributes>
      </node>
      <node id="2" uname="n2">
        <instance_attributes id="attributes-n2">
          <nvpair id="node-n2-level" name="level" value="30" />
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="r1" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="r1-ia">
          <nvpair id="r1-state" name="state" value="x" />
          <nvpair id="r1-fake" name="fake" value="1" />
        </instance_attributes>
        <meta_attributes id="r1-meta">
          <nvpair id="r1-meta-target-role" name="target-role" value="Started" />
        </meta_attributes>
        <operations>
          <op id="r1-monitor-10" name="monitor" interval="10s" timeout="20s" on-fail="standby" />
          <op id="r1-monitor-0" name="monitor" interval="0s" timeout="20s" on-fail="fence" />
        </operations>
      </primitive>
      <group id="g2">
        <primitive id="r4" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="r4-monitor-10" name="monitor" interval="10s" timeout="20s" />
            <op id="r4-stop-0" name="stop" interval="0s" timeout="20s" on-fail="restart" />
          </operations>
        </primitive>
      </group>
      <primitive id="r5" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="r5-meta">
          <nvpair id="r5-meta-resource-stickiness" name="resource-stickiness" value="INFINITY" />
          <nvpair id="r5-meta-multiple-active" name="multiple-active" value="stop_unexpected" />
        </meta_attributes>
        <operations>
          <op id="r5-monitor-10" name="monitor" interval="10s" timeout="20s" />
          <op id="r5-monitor-20" name="monitor" interval="20s" timeout="20s" />
        </operations>
      </primitive>
      <primitive id="r6" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="r6-monitor-10" name="monitor" interval="10s" timeout="20s" />
        </operations>
      </primitive>
      <primitive id="r7" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="r7-ia">
          <nvpair id="r7-state" name="state" value="x" />
        </instance_attributes>
        <meta_attributes id="r7-meta">
          <nvpair id="r7-meta-priority" name="priority" value="-1" />
          <nvpair id="r7-meta-multiple-active" name="multiple-active" value="block" />
          <nvpair id="r7-meta-migration-threshold" name="migration-threshold" value="1" />
        </meta_attributes>
        <operations>
          <op id="r7-monitor-10" name="monitor" interval="10s" timeout="20s" />
        </operations>
      </primitive>
      <clone id="c8">
        <meta_attributes id="c8-meta">
          <nvpair id="c8-meta-resource-stickiness" name="resource-stickiness" value="0" />
        </meta_attributes>
        <primitive id="r9" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="r9-monitor-10" name="monitor" interval="10s" timeout="20s" />
          </operations>
        </primitive>
      </clone>
      <clone id="c10">
        <meta_attributes id="c10-meta">
          <nvpair id="c10-meta-interleave" name="interleave" value="true" />
          <nvpair id="c10-meta-clone-max" name="clone-max" value="1" />
        </meta_attributes>
        <primitive id="r11" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="r11-monitor-10" name="monitor" interval="10s" timeout="20s" />
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="l1" rsc="r7" node="n1" score="1" />
      <rsc_location id="lr" rsc="c8">
        <rule id="lr-r" score-attribute="level">
          <expression id="lr-e1" attribute="level" operation="gte" value="5" type="number" />
        </rule>
      </rsc_location>
      <rsc_colocation id="t1" rsc="r7" with-rsc="r5" score="INFINITY" />
      <rsc_order id="o1" first="g2" then="r6" kind="Optional" />
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="default-resource-stickiness" name="resource-stickiness" value="1" />
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r1_monitor_0" operation_key="r1_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="3:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;3:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r5_start_0" operation_key="r5_start_0" operation="start" crm_feature_set="3.0.14" transition-key="9:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;9:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r5_stop_0" operation_key="r5_stop_0" operation="stop" crm_feature_set="3.0.14" transition-key="10:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;10:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r7_start_0" operation_key="r7_start_0" operation="start" crm_feature_set="3.0.14" transition-key="17:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;17:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="17" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="cf805b53ea6a500dc84813128e1563ad" />
            <lrm_rsc_op id="r7_monitor_10000" operation_key="r7_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="18:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;18:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="18" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="6558ae25c54299697e9a2b6a0f537d49" />
          </lrm_resource>
          <lrm_resource id="r9" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r9_start_0" operation_key="r9_start_0" operation="start" crm_feature_set="3.0.14" transition-key="20:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;20:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="20" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r9_monitor_10000" operation_key="r9_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="21:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;21:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="21" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r11" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r11_monitor_0" operation_key="r11_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="24:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;24:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="24" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-n1"></instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="false" crmd="offline" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r1_monitor_0" operation_key="r1_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="4:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;4:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r3_start_0" operation_key="r3_start_0" operation="start" crm_feature_set="3.0.14" transition-key="5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r3_monitor_10000" operation_key="r3_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:1;6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="6" rc-code="1" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="8:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;8:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r5_monitor_0" operation_key="r5_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="11:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;11:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="11" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r5_start_0" operation_key="r5_start_0" operation="start" crm_feature_set="3.0.14" transition-key="12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r5_monitor_10000" operation_key="r5_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="13:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;13:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="13" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
            <lrm_rsc_op id="r5_monitor_20000" operation_key="r5_monitor_20000" operation="monitor" crm_feature_set="3.0.14" transition-key="14:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;14:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="14" rc-code="0" op-status="0" interval="20000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r6_start_0" operation_key="r6_start_0" operation="start" crm_feature_set="3.0.14" transition-key="15:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;15:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="15" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r6_stop_0" operation_key="r6_stop_0" operation="stop" crm_feature_set="3.0.14" transition-key="16:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;16:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="16" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r7_monitor_0" operation_key="r7_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="19:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;19:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="19" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r9" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r9_start_0" operation_key="r9_start_0" operation="start" crm_feature_set="3.0.14" transition-key="22:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;22:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="22" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r9_monitor_10000" operation_key="r9_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="23:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="2:1;23:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="23" rc-code="1" op-status="2" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r11" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r11_start_0" operation_key="r11_start_0" operation="start" crm_feature_set="3.0.14" transition-key="25:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;25:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="25" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r11_monitor_10000" operation_key="r11_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="26:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;26:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="26" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-n2">
          <nvpair id="status-n2-fail-count-r3#monitor_10000" name="fail-count-r3#monitor_10000" value="2" />
          <nvpair id="status-n2-last-failure-r3#monitor_10000" name="last-failure-r3#monitor_10000" value="Stopped" />
          <nvpair id="status-n2-fail-count-r9#monitor_10000" name="fail-count-r9#monitor_10000" value="INFINITY" />
          <nvpair id="status-n2-last-failure-r9#monitor_10000" name="last-failure-r9#monitor_10000" value="1000" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
