<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0"
  have-quorum="1" dc-uuid="1" execution-date="2000000">
<configuration><crm_config><cluster_property_set id="options">
<nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="stop"/>
<nvpair id="option-stonith-enabled" name="stonith-enabled" value="true"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"><instance_attributes id="attributes-n1"></instance_attributes></node>
<node id="2" uname="n2"><instance_attributes id="attributes-n2"></instance_attributes></node>
</nodes>
<resources>
<group id="g1">
<primitive id="r2" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r2-meta"><nvpair id="r2-meta-requires" name="requires" value="quorum"/></meta_attributes><operations><op id="r2-monitor-10" name="monitor" interval="10s" timeout="20s"  on-fail="restart"/></operations></primitive>
<primitive id="r3" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r3-monitor-10" name="monitor" interval="10s" timeout="20s"  /><op id="r3-monitor-30" name="monitor" interval="30s" timeout="20s" enabled="false" /></operations></primitive>
</group>
<primitive id="r4" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r4-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="r5" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r5-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="Fencing" class="stonith" type="fence_xvm">
<meta_attributes id="Fencing-meta"><nvpair id="Fencing-meta-target-role" name="target-role" value="Stopped"/></meta_attributes>
<operations><op id="Fencing-m" name="monitor" interval="60s" timeout="20s"/></operations>
</primitive>
<primitive id="Fencing2" class="stonith" type="fence_xvm"/>
</resources>
<constraints>
<rsc_location id="l1" rsc="r2" node="n2" score="-10"/>
<rsc_location id="lr" rsc="g1" ><rule id="lr-r" score="100" boolean-op="and"><date_expression id="lr-e1" operation="in_range"
  start="1970-01-20"
  ><duration id="lr-e1-d" hours="2"/>
</date_expression><date_expression id="lr-e2" operation="date_spec"><date_spec id="lr-e2-s" hours="13-23" weekdays="1-5"/>
</date_expression></rule>
</rsc_location>
<rsc_colocation id="t1" rsc="r3" with-rsc="r5"  score="100"/>
<rsc_order id="o1" first="g1" then="r5" kind="Serialize"  symmetrical="false"/>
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
</lrm_resources></lrm>
<transient_attributes id="1"><instance_attributes id="status-n1"></instance_attributes></transient_attributes></node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="2"><lrm_resources>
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
</status></cib>
