<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0"
  have-quorum="1" dc-uuid="1" execution-date="2000000">
<configuration><crm_config><cluster_property_set id="options">
<nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="freeze"/>
<nvpair id="option-stonith-enabled" name="stonith-enabled" value="false"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"><instance_attributes id="attributes-n1"></instance_attributes></node>
<node id="2" uname="n2"><instance_attributes id="attributes-n2"><nvpair id="node-n2-color" name="color" value="red"/></instance_attributes></node>
<node id="3" uname="n3"><instance_attributes id="attributes-n3"></instance_attributes></node>
<node id="4" uname="n4"><instance_attributes id="attributes-n4"></instance_attributes></node>
<node id="5" uname="n5"><instance_attributes id="attributes-n5"></instance_attributes></node>
<node id="6" uname="n6"><instance_attributes id="attributes-n6"></instance_attributes></node>
<node id="7" uname="n7"><instance_attributes id="attributes-n7"></instance_attributes></node>
<node id="8" uname="n8"><instance_attributes id="attributes-n8"></instance_attributes></node>
<node id="9" uname="n9"><instance_attributes id="attributes-n9"><nvpair id="node-n9-maintenance" name="maintenance" value="true"/></instance_attributes></node>
</nodes>
<resources>
<group id="g1">
<primitive id="r2" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r2-meta"><nvpair id="r2-meta-priority" name="priority" value="-1"/><nvpair id="r2-meta-resource-stickiness" name="resource-stickiness" value="5"/><nvpair id="r2-meta-is-managed" name="is-managed" value="false"/></meta_attributes><operations><op id="r2-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="r3" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r3-meta"><nvpair id="r3-meta-restart-type" name="restart-type" value="restart"/></meta_attributes></primitive>
<primitive id="r4" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="r4-ia"><nvpair id="r4-state" name="state" value="x"/>
</instance_attributes><operations><op id="r4-monitor-10" name="monitor" interval="10s" timeout="20s"  /><op id="r4-monitor-0" name="monitor" interval="0s" timeout="20s"  on-fail="block"/></operations></primitive>
</group>
<group id="g5">
<primitive id="r6" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r6-meta"><nvpair id="r6-meta-requires" name="requires" value="nothing"/><nvpair id="r6-meta-failure-timeout" name="failure-timeout" value="3600"/></meta_attributes><operations><op id="r6-monitor-10" name="monitor" interval="10s" timeout="20s"  on-fail="ignore"/></operations></primitive>
<primitive id="r7" class="ocf" provider="pacemaker" type="Dummy"></primitive>
<primitive id="r8" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r8-meta"><nvpair id="r8-meta-is-managed" name="is-managed" value="false"/><nvpair id="r8-meta-migration-threshold" name="migration-threshold" value="2"/></meta_attributes></primitive>
<meta_attributes id="g5-meta"><nvpair id="g5-meta-target-role" name="target-role" value="Stopped"/></meta_attributes></group>
</resources>
<constraints>
<rsc_location id="l3" rsc="g5" node="n8" score="-50"/>
<rsc_location id="l2" rsc="r4" node="n7" score="10"/>
<rsc_location id="l1" rsc="r7" node="n4" score="-INFINITY"/>
<rsc_colocation id="t1" rsc="g1" with-rsc="g5"  score="INFINITY"/>
</constraints>
<rsc_defaults><meta_attributes id="defaults"><nvpair id="default-multiple-active" name="multiple-active" value="block"/>
</meta_attributes></rsc_defaults></configuration>
<status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="1"><lrm_resources>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_start_0" operation_key="r2_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="1:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;1:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="1" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r2_monitor_10000" operation_key="r2_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="2:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;2:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="2" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="10:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;10:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="10" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r3_start_0" operation_key="r3_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="11:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;11:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="11" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="22:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;22:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="22" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r4_start_0" operation_key="r4_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="23:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;23:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="23" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="cf805b53ea6a500dc84813128e1563ad" op-force-restart=" state " op-restart-digest="cf805b53ea6a500dc84813128e1563ad"/>
<lrm_rsc_op id="r4_monitor_10000" operation_key="r4_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="24:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;24:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="24" rc-code="7" op-status="0"
  interval="10000" last-rc-change="1999990" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="34:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;34:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="34" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r6_start_0" operation_key="r6_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="35:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;35:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="35" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r6_monitor_10000" operation_key="r6_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="36:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;36:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="36" rc-code="7" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r7_start_0" operation_key="r7_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="45:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;45:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="45" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r8" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r8_start_0" operation_key="r8_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="57:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;57:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="57" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="1"><instance_attributes id="status-n1"><nvpair id="status-n1-fail-count-r4#monitor_10000" name="fail-count-r4#monitor_10000" value="1"/><nvpair id="status-n1-last-failure-r4#monitor_10000" name="last-failure-r4#monitor_10000" value="1999990"/><nvpair id="status-n1-fail-count-r6#monitor_10000" name="fail-count-r6#monitor_10000" value="INFINITY"/><nvpair id="status-n1-last-failure-r6#monitor_10000" name="last-failure-r6#monitor_10000" value="1000"/></instance_attributes></transient_attributes></node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="2"><lrm_resources>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="3:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;3:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="3" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="12:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;12:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="12" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="25:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;25:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="25" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="37:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;37:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="37" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r7_monitor_0" operation_key="r7_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="46:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;46:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="46" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r8" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r8_monitor_0" operation_key="r8_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="58:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;58:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="58" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="2"><instance_attributes id="status-n2"></instance_attributes></transient_attributes></node_state>
<node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="3"><lrm_resources>
<lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="13:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;13:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="13" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="26:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;26:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="26" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="38:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;38:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="38" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r7_monitor_0" operation_key="r7_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="47:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;47:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="47" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="3"><instance_attributes id="status-n3"></instance_attributes></transient_attributes></node_state>
<node_state id="4" uname="n4" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="4"><lrm_resources>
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
  operation="monitor" crm_feature_set="3.0.14" transition-key="14:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;14:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="14" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="27:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;27:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="27" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="39:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;39:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="39" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r7_monitor_0" operation_key="r7_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="48:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;48:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="48" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r8" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r8_monitor_0" operation_key="r8_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="59:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;59:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="59" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="4"><instance_attributes id="status-n4"></instance_attributes></transient_attributes></node_state>
<node_state id="5" uname="n5" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="5"><lrm_resources>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="5:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;5:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="5" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="15:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;15:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="15" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="28:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;28:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="28" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r6_start_0" operation_key="r6_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="40:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;40:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="40" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r6_monitor_10000" operation_key="r6_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="41:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;41:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="41" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r7_monitor_0" operation_key="r7_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="49:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;49:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="49" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r8" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r8_monitor_0" operation_key="r8_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="60:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;60:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="60" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="5"><instance_attributes id="status-n5"></instance_attributes></transient_attributes></node_state>
<node_state id="6" uname="n6" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="6"><lrm_resources>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="6:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;6:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="6" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="16:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;16:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="16" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="29:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;29:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="29" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="42:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;42:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="42" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r7_monitor_0" operation_key="r7_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="50:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;50:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="50" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r8" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r8_monitor_0" operation_key="r8_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="61:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;61:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="61" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="6"><instance_attributes id="status-n6"></instance_attributes></transient_attributes></node_state>
<node_state id="7" uname="n7" in_ccm="false" crmd="offline" join="member" expected="member" ><lrm id="7"><lrm_resources>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="7" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="17:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;17:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="17" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="30:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;30:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="30" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="43:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;43:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="43" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r7_last_failure_0" operation_key="r7_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="51:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;51:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="51" rc-code="7" op-status="0"
  interval="10000" last-rc-change="1999990" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
<lrm_rsc_op id="r7_stop_0" operation_key="r7_stop_0"
  operation="stop" crm_feature_set="3.0.14" transition-key="52:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;52:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="52" rc-code="0" op-status="0"
  interval="0" last-rc-change="1999990" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r7_start_0" operation_key="r7_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="53:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;53:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="53" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r7_monitor_10000" operation_key="r7_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="54:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;54:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="54" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r8" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r8_monitor_0" operation_key="r8_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="62:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;62:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="62" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="7"><instance_attributes id="status-n7"><nvpair id="status-n7-fail-count-r7#monitor_10000" name="fail-count-r7#monitor_10000" value="INFINITY"/><nvpair id="status-n7-last-failure-r7#monitor_10000" name="last-failure-r7#monitor_10000" value="1999990"/></instance_attributes></transient_attributes></node_state>
<node_state id="8" uname="n8" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="8"><lrm_resources>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="8:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;8:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="8" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r3_start_0" operation_key="r3_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="18:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;18:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="18" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r3_stop_0" operation_key="r3_stop_0"
  operation="stop" crm_feature_set="3.0.14" transition-key="19:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;19:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="19" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_start_0" operation_key="r4_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="31:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;31:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="31" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="cf805b53ea6a500dc84813128e1563ad" op-force-restart=" state " op-restart-digest="cf805b53ea6a500dc84813128e1563ad"/>
<lrm_rsc_op id="r4_monitor_10000" operation_key="r4_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="32:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;32:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="32" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="6558ae25c54299697e9a2b6a0f537d49" />
</lrm_resource>
<lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="44:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;44:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="44" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r7_monitor_0" operation_key="r7_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="55:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;55:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="55" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r8" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r8_monitor_0" operation_key="r8_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="63:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;63:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="63" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="8"><instance_attributes id="status-n8"></instance_attributes></transient_attributes></node_state>
<node_state id="9" uname="n9" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="9"><lrm_resources>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="9:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;9:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="9" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r3_start_0" operation_key="r3_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="20:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;20:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="20" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r3_stop_0" operation_key="r3_stop_0"
  operation="stop" crm_feature_set="3.0.14" transition-key="21:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;21:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="21" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="33:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;33:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="33" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r7_monitor_0" operation_key="r7_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="56:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;56:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="56" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r8" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r8_monitor_0" operation_key="r8_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="64:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;64:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="64" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="9"><instance_attributes id="status-n9"></instance_attributes></transient_attributes></node_state>
</status></cib>
