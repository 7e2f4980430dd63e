<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="2000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="stop" />
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="true" />
        <nvpair id="option-start-failure-is-fatal" name="start-failure-is-fatal" value="false" />
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="attributes-n1"></instance_attributes>
      </node>
      <node id="2" uname="n2">
        <instance_attributes id="attributes-n2">
          <nvpair id="node-n2-level" name="level" value="2.5" />
        </instance_attributes>
      </node>
      <node id="3" uname="n3">
        <instance_attributes id="attributes-n3">
          <nvpair id="node-n3-color" name="color" value="blue" />
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="r1" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="r1-meta">
          <nvpair id="r1-meta-maintenance" name="maintenance" value="true" />
        </meta_attributes>
        <operations>
          <op id="r1-monitor-10" name="monitor" interval="10s" timeout="20s" />
          <op id="r1-monitor-20" name="monitor" interval="20s" timeout="20s" />
          <op id="r1-stop-0" name="stop" interval="0s" timeout="20s" on-fail="ignore" />
        </operations>
      </primitive>
      <primitive id="r2" class="ocf" provider="pacemaker" type="Dummy" />
      <group id="g3">
        <primitive id="r4" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="r4-meta">
            <nvpair id="r4-meta-migration-threshold" name="migration-threshold" value="INFINITY" />
          </meta_attributes>
          <operations>
            <op id="r4-monitor-10" name="monitor" interval="10s" timeout="20s" />
            <op id="r4-start-0" name="start" interval="0s" timeout="20s" on-fail="ignore" />
          </operations>
        </primitive>
        <primitive id="r5" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="r5-meta">
            <nvpair id="r5-meta-failure-timeout" name="failure-timeout" value="60s" />
          </meta_attributes>
          <operations>
            <op id="r5-monitor-10" name="monitor" interval="10s" timeout="20s" />
          </operations>
        </primitive>
        <primitive id="r6" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="r6-meta">
            <nvpair id="r6-meta-multiple-active" name="multiple-active" value="block" />
          </meta_attributes>
          <operations>
            <op id="r6-monitor-30" name="monitor" interval="30s" timeout="20s" enabled="false" />
          </operations>
        </primitive>
      </group>
      <primitive id="r7" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="r7-meta">
          <nvpair id="r7-meta-multiple-active" name="multiple-active" value="stop_unexpected" />
        </meta_attributes>
        <operations>
          <op id="r7-monitor-10" name="monitor" interval="10s" timeout="20s" on-fail="restart" />
          <op id="r7-stop-0" name="stop" interval="0s" timeout="20s" on-fail="block" />
        </operations>
      </primitive>
      <clone id="c8">
        <primitive id="r9" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="r9-monitor-10" name="monitor" interval="10s" timeout="20s" />
          </operations>
        </primitive>
      </clone>
      <clone id="c10">
        <meta_attributes id="c10-meta">
          <nvpair id="c10-meta-clone-max" name="clone-max" value="1" />
          <nvpair id="c10-meta-clone-min" name="clone-min" value="2" />
        </meta_attributes>
        <group id="g11">
          <primitive id="r12" class="ocf" provider="pacemaker" type="Dummy">
            <operations>
              <op id="r12-monitor-10" name="monitor" interval="10s" timeout="20s" />
            </operations>
          </primitive>
          <primitive id="r13" class="ocf" provider="pacemaker" type="Dummy">
            <meta_attributes id="r13-meta">
              <nvpair id="r13-meta-requires" name="requires" value="nothing" />
            </meta_attributes>
            <operations>
              <op id="r13-monitor-10" name="monitor" interval="10s" timeout="20s" />
              <op id="r13-monitor-40" name="monitor" interval="40s" timeout="20s" on-fail="stop" />
            </operations>
          </primitive>
        </group>
      </clone>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="Fencing-m" name="monitor" interval="60s" timeout="20s" />
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="os" symmetrical="false">
        <resource_set id="os1" sequential="false" require-all="false">
          <resource_ref id="c8" />
          <resource_ref id="c10" />
        </resource_set>
        <resource_set id="os2">
          <resource_ref id="r2" />
        </resource_set>
      </rsc_order>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="default-failure-timeout" name="failure-timeout" value="60s" />
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_monitor_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="Fencing_start_0" operation_key="Fencing_start_0" operation="start" crm_feature_set="3.0.14" transition-key="4:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;4:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="Fencing_monitor_60000" operation_key="Fencing_monitor_60000" operation="monitor" crm_feature_set="3.0.14" transition-key="5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="5" rc-code="0" op-status="0" interval="60000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r1_monitor_0" operation_key="r1_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="6:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;6:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="9:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;9:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r4_last_failure_0" operation_key="r4_stop_0" operation="stop" crm_feature_set="3.0.14" transition-key="14:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:1;14:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="14" rc-code="1" op-status="0" interval="0" last-rc-change="1999990" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r4_start_0" operation_key="r4_start_0" operation="start" crm_feature_set="3.0.14" transition-key="15:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;15:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="15" rc-code="0" op-status="0" interval="0" last-rc-change="1999990" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r5_monitor_0" operation_key="r5_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="20:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;20:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="20" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r6_start_0" operation_key="r6_start_0" operation="start" crm_feature_set="3.0.14" transition-key="24:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;24:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="24" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r6_monitor_10000" operation_key="r6_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="25:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="2:1;25:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="25" rc-code="1" op-status="2" interval="10000" last-rc-change="1999990" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r7_monitor_0" operation_key="r7_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="28:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;28:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="28" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r7_start_0" operation_key="r7_start_0" operation="start" crm_feature_set="3.0.14" transition-key="29:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;29:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="29" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r7_monitor_10000" operation_key="r7_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="30:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:1;30:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="30" rc-code="1" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r9" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r9_monitor_0" operation_key="r9_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="35:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;35:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="35" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r9_start_0" operation_key="r9_start_0" operation="start" crm_feature_set="3.0.14" transition-key="36:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;36:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="36" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r9_monitor_10000" operation_key="r9_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="37:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;37:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="37" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r12" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r12_monitor_0" operation_key="r12_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="42:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;42:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="42" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r12_start_0" operation_key="r12_start_0" operation="start" crm_feature_set="3.0.14" transition-key="43:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;43:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="43" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r12_stop_0" operation_key="r12_stop_0" operation="stop" crm_feature_set="3.0.14" transition-key="44:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:1;44:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="44" rc-code="1" op-status="0" interval="0" last-rc-change="1999990" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r13" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r13_start_0" operation_key="r13_start_0" operation="start" crm_feature_set="3.0.14" transition-key="48:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:1;48:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="48" rc-code="1" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-n1">
          <nvpair id="status-n1-fail-count-r6#monitor_10000" name="fail-count-r6#monitor_10000" value="1" />
          <nvpair id="status-n1-last-failure-r6#monitor_10000" name="last-failure-r6#monitor_10000" value="1999990" />
          <nvpair id="status-n1-fail-count-r7#monitor_10000" name="fail-count-r7#monitor_10000" value="2" />
          <nvpair id="status-n1-last-failure-r7#monitor_10000" name="last-failure-r7#monitor_10000" value="1000" />
          <nvpair id="status-n1-fail-count-r12#stop_0" name="fail-count-r12#stop_0" value="INFINITY" />
          <nvpair id="status-n1-last-failure-r12#stop_0" name="last-failure-r12#stop_0" value="stop_unexpected" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_monitor_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r1_monitor_0" operation_key="r1_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="10:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;10:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="16:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;16:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="16" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r4_start_0" operation_key="r4_start_0" operation="start" crm_feature_set="3.0.14" transition-key="17:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;17:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="17" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r4_monitor_10000" operation_key="r4_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="18:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;18:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="18" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r5_start_0" operation_key="r5_start_0" operation="start" crm_feature_set="3.0.14" transition-key="21:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;21:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="21" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r5_stop_0" operation_key="r5_stop_0" operation="stop" crm_feature_set="3.0.14" transition-key="22:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;22:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="22" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="26:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;26:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="26" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r7_monitor_0" operation_key="r7_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="31:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;31:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="31" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r9" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r9_start_0" operation_key="r9_start_0" operation="start" crm_feature_set="3.0.14" transition-key="38:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;38:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="38" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r9_monitor_10000" operation_key="r9_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="39:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;39:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="39" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r13" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r13_start_0" operation_key="r13_start_0" operation="start" crm_feature_set="3.0.14" transition-key="49:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;49:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="49" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r13_monitor_10000" operation_key="r13_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="50:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;50:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="50" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
            <lrm_rsc_op id="r13_monitor_40000" operation_key="r13_monitor_40000" operation="monitor" crm_feature_set="3.0.14" transition-key="51:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;51:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="51" rc-code="0" op-status="0" interval="40000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_monitor_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="3:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;3:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r1_monitor_0" operation_key="r1_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="8:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;8:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r2_start_0" operation_key="r2_start_0" operation="start" crm_feature_set="3.0.14" transition-key="11:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;11:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r2_monitor_10000" operation_key="r2_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="12" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
            <lrm_rsc_op id="r2_stop_0" operation_key="r2_stop_0" operation="stop" crm_feature_set="3.0.14" transition-key="13:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:1;13:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="13" rc-code="1" op-status="0" interval="0" last-rc-change="1999990" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="19:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;19:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="19" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r5_monitor_0" operation_key="r5_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="23:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;23:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="23" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="27:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;27:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="27" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r7_monitor_0" operation_key="r7_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="32:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;32:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="32" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r7_start_0" operation_key="r7_start_0" operation="start" crm_feature_set="3.0.14" transition-key="33:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;33:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="33" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r7_monitor_10000" operation_key="r7_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="34:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;34:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="34" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r9" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r9_start_0" operation_key="r9_start_0" operation="start" crm_feature_set="3.0.14" transition-key="40:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;40:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="40" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r9_monitor_10000" operation_key="r9_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="41:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;41:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="41" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r12" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r12_start_0" operation_key="r12_start_0" operation="start" crm_feature_set="3.0.14" transition-key="46:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;46:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="46" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r12_monitor_10000" operation_key="r12_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="47:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;47:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="47" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r13" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r13_monitor_0" operation_key="r13_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="52:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;52:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="52" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r13_start_0" operation_key="r13_start_0" operation="start" crm_feature_set="3.0.14" transition-key="53:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;53:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="53" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r13_monitor_10000" operation_key="r13_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="54:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;54:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="54" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
            <lrm_rsc_op id="r13_monitor_40000" operation_key="r13_monitor_40000" operation="monitor" crm_feature_set="3.0.14" transition-key="55:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;55:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="55" rc-code="0" op-status="0" interval="40000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="3">
        <instance_attributes id="status-n3">
          <nvpair id="status-n3-fail-count-r2#stop_0" name="fail-count-r2#stop_0" value="INFINITY" />
          <nvpair id="status-n3-last-failure-r2#stop_0" name="last-failure-r2#stop_0" value="1999990" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
