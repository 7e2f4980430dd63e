<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0"
  have-quorum="1" dc-uuid="1" execution-date="2000000">
<configuration><crm_config><cluster_property_set id="options">
<nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
<nvpair id="option-stonith-enabled" name="stonith-enabled" value="true"/>
<nvpair id="option-symmetric-cluster" name="symmetric-cluster" value="false"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"><instance_attributes id="attributes-n1"><nvpair id="node-n1-color" name="color" value="blue"/></instance_attributes></node>
<node id="2" uname="n2"><instance_attributes id="attributes-n2"></instance_attributes></node>
<node id="3" uname="n3"><instance_attributes id="attributes-n3"><nvpair id="node-n3-standby" name="standby" value="on"/></instance_attributes></node>
</nodes>
<resources>
<group id="g1">
<primitive id="r2" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r2-meta"><nvpair id="r2-meta-priority" name="priority" value="-1"/></meta_attributes><operations><op id="r2-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="r3" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r3-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="r4" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r4-meta"><nvpair id="r4-meta-multiple-active" name="multiple-active" value="stop_only"/></meta_attributes><operations><op id="r4-monitor-10" name="monitor" interval="10s" timeout="20s"  /><op id="r4-start-0" name="start" interval="0s" timeout="20s"  on-fail="ignore"/></operations></primitive>
<meta_attributes id="g1-meta"><nvpair id="g1-meta-target-role" name="target-role" value="Stopped"/></meta_attributes></group>
<primitive id="r5" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r5-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="r6" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r6-meta"><nvpair id="r6-meta-is-managed" name="is-managed" value="false"/></meta_attributes><operations><op id="r6-monitor-10" name="monitor" interval="10s" timeout="20s"  /><op id="r6-monitor-20" name="monitor" interval="20s" timeout="20s"  /></operations></primitive>
<primitive id="r7" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r7-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="Fencing" class="stonith" type="fence_xvm">

<operations><op id="Fencing-m" name="monitor" interval="60s" timeout="20s"/></operations>
</primitive>
</resources>
<constraints>
<rsc_location id="l1" rsc="r7" node="n3" score="10"/>
<rsc_location id="e-g1-n1" rsc="g1" node="n1" score="0"/>
<rsc_location id="e-g1-n2" rsc="g1" node="n2" score="0"/>
<rsc_location id="e-g1-n3" rsc="g1" node="n3" score="10"/>
<rsc_location id="e-r5-n1" rsc="r5" node="n1" score="100"/>
<rsc_location id="e-r5-n2" rsc="r5" node="n2" score="10"/>
<rsc_location id="e-r5-n3" rsc="r5" node="n3" score="100"/>
<rsc_location id="e-r6-n1" rsc="r6" node="n1" score="0"/>
<rsc_location id="e-r6-n2" rsc="r6" node="n2" score="10"/>
<rsc_location id="e-r6-n3" rsc="r6" node="n3" score="0"/>
<rsc_location id="e-r7-n2" rsc="r7" node="n2" score="10"/>
<rsc_location id="e-r7-n3" rsc="r7" node="n3" score="0"/>
<rsc_colocation id="ts" score="100"><resource_set id="ts1"><resource_ref id="r6"/><resource_ref id="r5"/><resource_ref id="r7"/></resource_set><resource_set id="ts2" sequential="false"><resource_ref id="g1"/></resource_set></rsc_colocation>
</constraints>
<rsc_defaults><meta_attributes id="defaults"><nvpair id="default-migration-threshold" name="migration-threshold" value="3"/>
</meta_attributes></rsc_defaults></configuration>
<status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="1"><lrm_resources>
<lrm_resource id="Fencing" type="fence_xvm" class="stonith" >
<lrm_rsc_op id="Fencing_monitor_0" operation_key="Fencing_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="1" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="4:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;4:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="4" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="8:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;8:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="8" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="12:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;12:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="12" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r5_monitor_0" operation_key="r5_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="17:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;17:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="17" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r5_start_0" operation_key="r5_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="18:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;18:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="18" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r5_monitor_10000" operation_key="r5_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="19:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:1;19:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="19" rc-code="1" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="24:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;24:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="24" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r7_monitor_0" operation_key="r7_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="27:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;27:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="27" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="1"><instance_attributes id="status-n1"><nvpair id="status-n1-fail-count-r5#monitor_10000" name="fail-count-r5#monitor_10000" value="1"/><nvpair id="status-n1-last-failure-r5#monitor_10000" name="last-failure-r5#monitor_10000" value="1000"/></instance_attributes></transient_attributes></node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="2"><lrm_resources>
<lrm_resource id="Fencing" type="fence_xvm" class="stonith" >
<lrm_rsc_op id="Fencing_monitor_0" operation_key="Fencing_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="2" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="5:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;5:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="5" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="13:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;13:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="13" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r4_start_0" operation_key="r4_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="14:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;14:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="14" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r4_monitor_10000" operation_key="r4_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="15:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;15:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="15" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r5_monitor_0" operation_key="r5_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="20:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;20:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="20" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="25:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;25:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="25" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r7_monitor_0" operation_key="r7_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="28:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;28:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="28" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="2"><instance_attributes id="status-n2"></instance_attributes></transient_attributes></node_state>
<node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="3"><lrm_resources>
<lrm_resource id="Fencing" type="fence_xvm" class="stonith" >
<lrm_rsc_op id="Fencing_monitor_0" operation_key="Fencing_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="3:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;3:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="3" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_start_0" operation_key="r2_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="6" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r2_monitor_10000" operation_key="r2_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="7:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;7:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="7" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="9:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;9:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="9" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r3_start_0" operation_key="r3_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="10:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;10:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="10" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r3_monitor_10000" operation_key="r3_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="11:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;11:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="11" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="16:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;16:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="16" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r5_monitor_0" operation_key="r5_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="21:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;21:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="21" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r5_start_0" operation_key="r5_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="22:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;22:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="22" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r5_monitor_10000" operation_key="r5_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="23:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;23:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="23" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="26:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;26:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="26" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r7_monitor_0" operation_key="r7_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="29:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;29:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="29" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="3"><instance_attributes id="status-n3"></instance_attributes></transient_attributes></node_state>
</status></cib>
