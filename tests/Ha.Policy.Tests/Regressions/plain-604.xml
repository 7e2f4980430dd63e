<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0"
  have-quorum="1" dc-uuid="1" execution-date="2000000">
<configuration><crm_config><cluster_property_set id="options">
<nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
<nvpair id="option-stonith-enabled" name="stonith-enabled" value="true"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"><instance_attributes id="attributes-n1"></instance_attributes></node>
<node id="2" uname="n2"><instance_attributes id="attributes-n2"></instance_attributes></node>
</nodes>
<resources>
<primitive id="r1" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r1-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<clone id="c2"><group id="g3">
<primitive id="r4" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r4-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="r5" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r5-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
</group></clone>
<clone id="c6"><group id="g7">
<primitive id="r8" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r8-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="r9" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r9-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
</group></clone>
<primitive id="Fencing" class="stonith" type="fence_xvm">

<operations><op id="Fencing-m" name="monitor" interval="60s" timeout="20s"/></operations>
</primitive>
</resources>
<constraints>
<rsc_location id="l2" rsc="r1" node="n2" score="1"/>
<rsc_location id="l1" rsc="c6" node="n1" score="-INFINITY"/>
<rsc_order id="o2" first="c6" then="r1" kind="Mandatory"  />
<rsc_order id="o1" first="r1" then="c2" kind="Optional"  />
</constraints>
<rsc_defaults><meta_attributes id="defaults"><nvpair id="default-migration-threshold" name="migration-threshold" value="1"/>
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
<node_state id="2" uname="n2" in_ccm="false" crmd="offline" join="down" expected="down" ><lrm id="2"><lrm_resources>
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
