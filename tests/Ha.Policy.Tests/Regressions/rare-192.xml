<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0"
  have-quorum="1" dc-uuid="1" execution-date="2000000">
<configuration><crm_config><cluster_property_set id="options">
<nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
<nvpair id="option-stonith-enabled" name="stonith-enabled" value="false"/>
<nvpair id="option-symmetric-cluster" name="symmetric-cluster" value="false"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n2"><instance_attributes id="attributes-n2"></instance_attributes></node>
<node id="2" uname="n1"><instance_attributes id="attributes-n1"></instance_attributes></node>
</nodes>
<resources>
<template id="template1" class="ocf" provider="pacemaker" type="Dummy"></template>
<group id="g1">
<primitive id="r2" template="template1"><meta_attributes id="r2-meta"><nvpair id="r2-meta-migration-threshold" name="migration-threshold" value="INFINITY"/></meta_attributes></primitive>
<primitive id="r3" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r3-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
</group>
<group id="g4">
<primitive id="r5" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r5-monitor-10" name="monitor" interval="10s" timeout="20s"  on-fail="block"/><op id="r5-stop-0" name="stop" interval="0s" timeout="20s"  on-fail="block"/><op id="r5-start-0" name="start" interval="0s" timeout="20s"  on-fail="stop"/></operations></primitive>
<primitive id="r6" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r6-start-0" name="start" interval="0s" timeout="20s"  on-fail="stop"/></operations></primitive>
<meta_attributes id="g4-meta"><nvpair id="g4-meta-target-role" name="target-role" value="Stopped"/></meta_attributes></group>
</resources>
<constraints>
<rsc_location id="l2" rsc="r6"><rule id="l2-r" score="INFINITY"><expression id="l2-e"
  attribute="color" operation="ne" value="n1"/></rule>
</rsc_location>
<rsc_location id="l1" rsc="r2" node="n1" score="-10"/>
<rsc_location id="lr" rsc="g1" resource-discovery="exclusive"><rule id="lr-r" score="10" boolean-op="and"><date_expression id="lr-e1" operation="lt" end="1970-01-23 12:00:00Z"/><date_expression id="lr-e2" operation="in_range"
  start="1970-01-20"
  ><duration id="lr-e2-d" months="1"/>
</date_expression></rule>
</rsc_location>
<rsc_location id="e-g1-n2" rsc="g1" node="n2" score="100"/>
<rsc_location id="e-g1-n1" rsc="g1" node="n1" score="0"/>
<rsc_location id="e-g4-n2" rsc="g4" node="n2" score="100"/>
<rsc_location id="e-g4-n1" rsc="g4" node="n1" score="10"/>
<rsc_order id="o1" first="g1" then="r5" kind="Optional"  />
</constraints>
<rsc_defaults><meta_attributes id="defaults">
</meta_attributes></rsc_defaults></configuration>
<status>
<node_state id="1" uname="n2" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="1"><lrm_resources>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="1" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r3_start_0" operation_key="r3_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="3:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;3:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="3" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r3_stop_0" operation_key="r3_stop_0"
  operation="stop" crm_feature_set="3.0.14" transition-key="4:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;4:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="4" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r5_monitor_0" operation_key="r5_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="7" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="11:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;11:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="11" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="1"><instance_attributes id="status-n2"></instance_attributes></transient_attributes></node_state>
<node_state id="2" uname="n1" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="2"><lrm_resources>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_start_0" operation_key="r2_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="2:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:1;2:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="2" rc-code="1" op-status="0"
  interval="0" last-rc-change="1999990" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r3_start_0" operation_key="r3_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="5" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r3_monitor_10000" operation_key="r3_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="6" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r5_monitor_0" operation_key="r5_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="8:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;8:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="8" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r5_start_0" operation_key="r5_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="9:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;9:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="9" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r5_monitor_10000" operation_key="r5_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="10:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:1;10:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="10" rc-code="1" op-status="0"
  interval="10000" last-rc-change="1999990" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="12:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;12:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="12" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r6_start_0" operation_key="r6_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="13:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;13:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="13" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="2"><instance_attributes id="status-n1"><nvpair id="status-n1-fail-count-r2#start_0" name="fail-count-r2#start_0" value="INFINITY"/><nvpair id="status-n1-last-failure-r2#start_0" name="last-failure-r2#start_0" value="1999990"/><nvpair id="status-n1-fail-count-r5#monitor_10000" name="fail-count-r5#monitor_10000" value="2"/><nvpair id="status-n1-last-failure-r5#monitor_10000" name="last-failure-r5#monitor_10000" value="1999990"/></instance_attributes></transient_attributes></node_state>
</status></cib>
