<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0"
  have-quorum="1" dc-uuid="1" execution-date="2000000">
<configuration><crm_config><cluster_property_set id="options">
<nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="freeze"/>
<nvpair id="option-stonith-enabled" name="stonith-enabled" value="true"/>
<nvpair id="option-stop-orphan-actions" name="stop-orphan-actions" value="false"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"><instance_attributes id="attributes-n1"><nvpair id="node-n1-color" name="color" value="blue"/></instance_attributes></node>
<node id="2" uname="n2"><instance_attributes id="attributes-n2"></instance_attributes></node>
</nodes>
<resources>
<group id="g1">
<primitive id="r2" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r2-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="r3" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r3-meta"><nvpair id="r3-meta-resource-stickiness" name="resource-stickiness" value="-10"/></meta_attributes><operations><op id="r3-monitor-10" name="monitor" interval="10s" timeout="20s"  /><op id="r3-monitor-20" name="monitor" interval="20s" timeout="20s"  /><op id="r3-start-0" name="start" interval="0s" timeout="20s"  on-fail="ignore"/><op id="r3-monitor-50" name="monitor" interval="50s" timeout="20s" role="Stopped" /></operations></primitive>
<primitive id="r4" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r4-meta"><nvpair id="r4-meta-resource-stickiness" name="resource-stickiness" value="-10"/><nvpair id="r4-meta-target-role" name="target-role" value="Started"/></meta_attributes><operations><op id="r4-monitor-10" name="monitor" interval="10s" timeout="20s"  /><op id="r4-monitor-0" name="monitor" interval="0s" timeout="20s"  on-fail="block"/></operations></primitive>
</group>
<primitive id="r5" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r5-meta"><nvpair id="r5-meta-resource-stickiness" name="resource-stickiness" value="5"/></meta_attributes><operations><op id="r5-stop-0" name="stop" interval="0s" timeout="20s"  on-fail="ignore"/></operations></primitive>
<primitive id="Fencing" class="stonith" type="fence_xvm">

<operations><op id="Fencing-m" name="monitor" interval="60s" timeout="20s"/></operations>
</primitive>
</resources>
<constraints>
<rsc_location id="l1" rsc="g1"><rule id="l1-r" score="500"><expression id="l1-e"
  attribute="color" operation="eq" value="red"/></rule>
</rsc_location>
<rsc_location id="lr" rsc="g1" ><rule id="lr-r" score="-10" boolean-op="or"><date_expression id="lr-e1" operation="lt" end="1970-01-05"/></rule>
</rsc_location>
<rsc_colocation id="t1" rsc="g1" with-rsc="r5"  score="INFINITY"/>
</constraints>
<op_defaults><meta_attributes id="op-defaults"><nvpair id="op-default-timeout" name="timeout" value="30s"/></meta_attributes></op_defaults>
<rsc_defaults><meta_attributes id="defaults"><nvpair id="default-migration-threshold" name="migration-threshold" value="1"/><nvpair id="default-failure-timeout" name="failure-timeout" value="60s"/>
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
<lrm_rsc_op id="Fencing_start_0" operation_key="Fencing_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="3:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;3:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="3" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="Fencing_monitor_60000" operation_key="Fencing_monitor_60000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="4:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;4:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="4" rc-code="0" op-status="0"
  interval="60000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_start_0" operation_key="r2_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="5" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r2_monitor_10000" operation_key="r2_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="6" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r3_start_0" operation_key="r3_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="8:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;8:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="8" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r3_monitor_10000" operation_key="r3_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="9:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;9:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="9" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
<lrm_rsc_op id="r3_monitor_20000" operation_key="r3_monitor_20000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="10:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;10:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="10" rc-code="0" op-status="0"
  interval="20000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_start_0" operation_key="r4_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="13:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;13:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="13" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r4_monitor_10000" operation_key="r4_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="14:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;14:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="14" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
<lrm_rsc_op id="r4_stop_0" operation_key="r4_stop_0"
  operation="stop" crm_feature_set="3.0.14" transition-key="15:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:1;15:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="15" rc-code="1" op-status="0"
  interval="0" last-rc-change="1999990" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r5_monitor_0" operation_key="r5_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="16:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;16:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="16" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r5_start_0" operation_key="r5_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="17:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;17:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="17" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="1"><instance_attributes id="status-n1"><nvpair id="status-n1-shutdown" name="shutdown" value="1500000000"/><nvpair id="status-n1-fail-count-r4#stop_0" name="fail-count-r4#stop_0" value="INFINITY"/><nvpair id="status-n1-last-failure-r4#stop_0" name="last-failure-r4#stop_0" value="1999990"/></instance_attributes></transient_attributes></node_state>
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
  operation="monitor" crm_feature_set="3.0.14" transition-key="7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="7" rc-code="7" op-status="0"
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
<lrm_rsc_op id="r3_monitor_10000" operation_key="r3_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="2:1;12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="12" rc-code="1" op-status="2"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r5_monitor_0" operation_key="r5_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="18:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;18:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="18" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="2"><instance_attributes id="status-n2"><nvpair id="status-n2-fail-count-r3#monitor_10000" name="fail-count-r3#monitor_10000" value="2"/><nvpair id="status-n2-last-failure-r3#monitor_10000" name="last-failure-r3#monitor_10000" value="1000"/></instance_attributes></transient_attributes></node_state>
</status></cib>
