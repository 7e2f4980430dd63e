<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0"
  have-quorum="1" dc-uuid="1" execution-date="2000000">
<configuration><crm_config><cluster_property_set id="options">
<nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="stop"/>
<nvpair id="option-stonith-enabled" name="stonith-enabled" value="false"/>
<nvpair id="option-stop-orphan-resources" name="stop-orphan-resources" value="false"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n2"><instance_attributes id="attributes-n2"></instance_attributes></node>
<node id="2" uname="n1"><instance_attributes id="attributes-n1"></instance_attributes></node>
</nodes>
<resources>
<primitive id="r1" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r1-meta"><nvpair id="r1-meta-resource-stickiness" name="resource-stickiness" value="0"/></meta_attributes><operations><op id="r1-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="r2" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r2-monitor-10" name="monitor" interval="10s" timeout="20s"  /><op id="r2-stop-0" name="stop" interval="0s" timeout="20s"  on-fail="standby"/><op id="r2-monitor-50" name="monitor" interval="50s" timeout="20s" role="Stopped" /><op id="r2-monitor-30" name="monitor" interval="30s" timeout="20s" enabled="false" /></operations></primitive>
<clone id="c3"><primitive id="r4" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r4-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive></clone>
<clone id="c5"><group id="g6">
<primitive id="r7" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="r7-ia"><nvpair id="r7-state" name="state" value="x"/>
</instance_attributes><operations><op id="r7-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="r8" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r8-monitor-10" name="monitor" interval="10s" timeout="20s"  /><op id="r8-start-0" name="start" interval="0s" timeout="20s"  on-fail="standby"/></operations></primitive>
</group></clone>
</resources>
<constraints>
<rsc_location id="l1" rsc="r1" node="n1" score="-10"/>
<rsc_colocation id="t1" rsc="c5" with-rsc="r1"  score="-INFINITY"/>
</constraints>
<rsc_defaults><meta_attributes id="defaults"><nvpair id="default-resource-stickiness" name="resource-stickiness" value="100"/>
</meta_attributes></rsc_defaults></configuration>
<status>
<node_state id="1" uname="n2" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="1"><lrm_resources>
<lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r1_monitor_0" operation_key="r1_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="1" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r1_start_0" operation_key="r1_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="2:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;2:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="2" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r1_monitor_10000" operation_key="r1_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="3:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;3:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="3" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_start_0" operation_key="r2_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="7:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;7:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="7" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r2_monitor_10000" operation_key="r2_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="8:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;8:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="8" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="10:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;10:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="10" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r7_monitor_0" operation_key="r7_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="13:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;13:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="13" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r7_start_0" operation_key="r7_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="14:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;14:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="14" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="17139608347d106040a8508c83f370cc" />
<lrm_rsc_op id="r7_monitor_10000" operation_key="r7_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="15:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;15:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="15" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="7d72473258b31d51cd66871a7192b78a" />
</lrm_resource>
<lrm_resource id="r8" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r8_monitor_0" operation_key="r8_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="17:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;17:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="17" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r8_start_0" operation_key="r8_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="18:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;18:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="18" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r8_monitor_10000" operation_key="r8_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="19:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;19:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="19" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="1"><instance_attributes id="status-n2"></instance_attributes></transient_attributes></node_state>
<node_state id="2" uname="n1" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="2"><lrm_resources>
<lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r1_monitor_0" operation_key="r1_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="4:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;4:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="4" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r1_start_0" operation_key="r1_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="5" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r1_monitor_10000" operation_key="r1_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="6" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="9:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;9:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="9" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_start_0" operation_key="r4_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="11:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;11:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="11" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r4_monitor_10000" operation_key="r4_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="12" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r7_monitor_0" operation_key="r7_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="16:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;16:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="16" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r8" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r8_start_0" operation_key="r8_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="20:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;20:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="20" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r8_monitor_10000" operation_key="r8_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="21:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;21:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="21" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="2"><instance_attributes id="status-n1"><nvpair id="status-n1-terminate" name="terminate" value="1500000000"/></instance_attributes></transient_attributes></node_state>
</status></cib>
