<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0"
  have-quorum="1" dc-uuid="1" execution-date="2000000">
<configuration><crm_config><cluster_property_set id="options">
<nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="freeze"/>
<nvpair id="option-stonith-enabled" name="stonith-enabled" value="false"/>
<nvpair id="option-startup-fencing" name="startup-fencing" value="false"/>
<nvpair id="option-priority-fencing-delay" name="priority-fencing-delay" value="15s"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n3"><instance_attributes id="attributes-n3"></instance_attributes></node>
<node id="2" uname="n2"><instance_attributes id="attributes-n2"></instance_attributes></node>
<node id="3" uname="n1"><instance_attributes id="attributes-n1"></instance_attributes></node>
</nodes>
<resources>
<group id="g1">
<primitive id="r2" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r2-monitor-10" name="monitor" interval="10s" timeout="20s"  /><op id="r2-monitor-20" name="monitor" interval="20s" timeout="20s"  /></operations></primitive>
<primitive id="r3" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r3-monitor-10" name="monitor" interval="10s" timeout="20s"  /><op id="r3-monitor-20" name="monitor" interval="20s" timeout="20s"  /></operations></primitive>
<meta_attributes id="g1-meta"><nvpair id="g1-meta-migration-threshold" name="migration-threshold" value="1"/></meta_attributes></group>
<primitive id="r4" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r4-meta"><nvpair id="r4-meta-resource-stickiness" name="resource-stickiness" value="5"/></meta_attributes><operations><op id="r4-monitor-10" name="monitor" interval="10s" timeout="20s"  /><op id="r4-stop-0" name="stop" interval="0s" timeout="20s"  on-fail="ignore"/></operations></primitive>
<primitive id="r5" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r5-meta"><nvpair id="r5-meta-maintenance" name="maintenance" value="true"/><nvpair id="r5-meta-multiple-active" name="multiple-active" value="block"/></meta_attributes></primitive>
<primitive id="r6" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r6-meta"><nvpair id="r6-meta-target-role" name="target-role" value="Stopped"/></meta_attributes><operations><op id="r6-monitor-10" name="monitor" interval="10s" timeout="20s"  on-fail="restart"/><op id="r6-stop-0" name="stop" interval="0s" timeout="20s"  on-fail="fence"/></operations></primitive>
</resources>
<constraints>
<rsc_location id="l1" rsc="r4" node="n2" score="-10"/>
<rsc_order id="o2" first="r4" then="r5" kind="Optional"  />
<rsc_order id="o1" first="r5" then="g1" kind="Mandatory"  />
<rsc_colocation id="ts" score="100"><resource_set id="ts1"><resource_ref id="r4"/></resource_set><resource_set id="ts2"><resource_ref id="r6"/></resource_set><resource_set id="ts3" sequential="false"><resource_ref id="r5"/><resource_ref id="g1"/></resource_set></rsc_colocation>
</constraints>
<rsc_defaults><meta_attributes id="defaults">
</meta_attributes></rsc_defaults></configuration>
<status>
<node_state id="1" uname="n3" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="1"><lrm_resources>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="1" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r2_start_0" operation_key="r2_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="2:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;2:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="2" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r2_monitor_10000" operation_key="r2_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="3:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;3:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="3" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
<lrm_rsc_op id="r2_monitor_20000" operation_key="r2_monitor_20000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="4:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;4:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="4" rc-code="0" op-status="0"
  interval="20000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r3_start_0" operation_key="r3_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="7:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;7:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="7" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r3_monitor_10000" operation_key="r3_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="8:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;8:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="8" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
<lrm_rsc_op id="r3_monitor_20000" operation_key="r3_monitor_20000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="9:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;9:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="9" rc-code="0" op-status="0"
  interval="20000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r5_monitor_0" operation_key="r5_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="15:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;15:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="15" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="18:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="2:1;18:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="18" rc-code="1" op-status="2"
  interval="0" last-rc-change="1999990" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="1"><instance_attributes id="status-n3"><nvpair id="status-n3-shutdown" name="shutdown" value="1500000000"/><nvpair id="status-n3-fail-count-r3#monitor_10000" name="fail-count-r3#monitor_10000" value="3"/><nvpair id="status-n3-last-failure-r3#monitor_10000" name="last-failure-r3#monitor_10000" value="1000"/></instance_attributes></transient_attributes></node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="2"><lrm_resources>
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
  operation="monitor" crm_feature_set="3.0.14" transition-key="10:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;10:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="10" rc-code="7" op-status="0"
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
</lrm_resource>
<lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r5_start_0" operation_key="r5_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="16:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;16:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="16" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r6_start_0" operation_key="r6_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="19:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;19:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="19" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r6_stop_0" operation_key="r6_stop_0"
  operation="stop" crm_feature_set="3.0.14" transition-key="20:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="2:1;20:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="20" rc-code="1" op-status="2"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="2"><instance_attributes id="status-n2"><nvpair id="status-n2-fail-count-r6#stop_0" name="fail-count-r6#stop_0" value="INFINITY"/><nvpair id="status-n2-last-failure-r6#stop_0" name="last-failure-r6#stop_0" value="1000"/></instance_attributes></transient_attributes></node_state>
<node_state id="3" uname="n1" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="3"><lrm_resources>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="6:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;6:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="6" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r3_start_0" operation_key="r3_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="11:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;11:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="11" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r3_stop_0" operation_key="r3_stop_0"
  operation="stop" crm_feature_set="3.0.14" transition-key="12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="12" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="14:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;14:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="14" rc-code="7" op-status="0"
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
</lrm_resource>
<lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="21:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;21:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="21" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="3"><instance_attributes id="status-n1"></instance_attributes></transient_attributes></node_state>
</status></cib>
