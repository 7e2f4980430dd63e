<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0"
  have-quorum="1" dc-uuid="1" execution-date="2000000">
<configuration><crm_config><cluster_property_set id="options">
<nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
<nvpair id="option-stonith-enabled" name="stonith-enabled" value="true"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"><instance_attributes id="attributes-n1"><nvpair id="node-n1-standby" name="standby" value="on"/></instance_attributes></node>
<node id="2" uname="n2"><instance_attributes id="attributes-n2"><nvpair id="node-n2-maintenance" name="maintenance" value="true"/></instance_attributes></node>
<node id="3" uname="n3"><instance_attributes id="attributes-n3"></instance_attributes></node>
</nodes>
<resources>
<group id="g1">
<primitive id="r2" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r2-meta"><nvpair id="r2-meta-priority" name="priority" value="10"/></meta_attributes><operations><op id="r2-monitor-10" name="monitor" interval="10s" timeout="20s"  /><op id="r2-stop-0" name="stop" interval="0s" timeout="20s"  on-fail="ignore"/></operations></primitive>
<primitive id="r3" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r3-meta"><nvpair id="r3-meta-migration-threshold" name="migration-threshold" value="2"/><nvpair id="r3-meta-target-role" name="target-role" value="Master"/></meta_attributes><operations><op id="r3-monitor-10" name="monitor" interval="10s" timeout="20s"  /><op id="r3-stop-0" name="stop" interval="0s" timeout="20s"  on-fail="ignore"/><op id="r3-start-0" name="start" interval="0s" timeout="20s"  on-fail="block"/></operations></primitive>
</group>
<primitive id="r4" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r4-meta"><nvpair id="r4-meta-resource-stickiness" name="resource-stickiness" value="0"/><nvpair id="r4-meta-is-managed" name="is-managed" value="false"/></meta_attributes><operations><op id="r4-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="Fencing" class="stonith" type="fence_xvm">

<operations><op id="Fencing-m" name="monitor" interval="60s" timeout="20s"/></operations>
</primitive>
</resources>
<constraints>
<rsc_location id="l3" rsc="r4" node="n2" score="100"/>
<rsc_location id="l2" rsc="r4"><rule id="l2-r" score="500"><expression id="l2-e"
  attribute="#uname" operation="ne" value="red"/></rule>
</rsc_location>
<rsc_location id="l1" rsc="g1" node="n3" score="-50"/>
<rsc_colocation id="t2" rsc="g1" with-rsc="r4"  score="-INFINITY"/>
</constraints>
<op_defaults><meta_attributes id="op-defaults"><nvpair id="op-default-on-fail" name="on-fail" value="block"/></meta_attributes></op_defaults>
<rsc_defaults><meta_attributes id="defaults"><nvpair id="default-resource-stickiness" name="resource-stickiness" value="100"/><nvpair id="default-migration-threshold" name="migration-threshold" value="1"/>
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
</lrm_resources></lrm>
<transient_attributes id="1"><instance_attributes id="status-n1"></instance_attributes></transient_attributes></node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="offline" join="member" expected="down" ><lrm id="2"><lrm_resources>
<lrm_resource id="Fencing" type="fence_xvm" class="stonith" >
<lrm_rsc_op id="Fencing_monitor_0" operation_key="Fencing_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="2" rc-code="7" op-status="0"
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
</lrm_resources></lrm>
<transient_attributes id="3"><instance_attributes id="status-n3"></instance_attributes></transient_attributes></node_state>
</status></cib>
