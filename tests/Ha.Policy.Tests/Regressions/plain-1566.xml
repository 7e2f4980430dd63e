<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0"
  have-quorum="1" dc-uuid="1" execution-date="2000000">
<configuration><crm_config><cluster_property_set id="options">
<nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="ignore"/>
<nvpair id="option-stonith-enabled" name="stonith-enabled" value="false"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"><instance_attributes id="attributes-n1"></instance_attributes></node>
<node id="2" uname="n2"><instance_attributes id="attributes-n2"></instance_attributes></node>
<node id="3" uname="n3"><instance_attributes id="attributes-n3"></instance_attributes></node>
</nodes>
<resources>
<group id="g1">
<primitive id="r2" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r2-meta"><nvpair id="r2-meta-migration-threshold" name="migration-threshold" value="1"/><nvpair id="r2-meta-critical" name="critical" value="false"/></meta_attributes><operations><op id="r2-start-0" name="start" interval="0s" timeout="20s"  on-fail="stop"/></operations></primitive>
<primitive id="r3" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r3-meta"><nvpair id="r3-meta-target-role" name="target-role" value="Stopped"/><nvpair id="r3-meta-critical" name="critical" value="false"/></meta_attributes></primitive>
<primitive id="r4" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r4-meta"><nvpair id="r4-meta-resource-stickiness" name="resource-stickiness" value="-10"/></meta_attributes><operations><op id="r4-monitor-10" name="monitor" interval="10s" timeout="20s"  on-fail="block"/></operations></primitive>
</group>
<group id="g5">
<primitive id="r6" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r6-monitor-10" name="monitor" interval="10s" timeout="20s"  on-fail="ignore"/></operations></primitive>
<primitive id="r7" class="ocf" provider="pacemaker" type="Dummy"></primitive>
</group>
<primitive id="r8" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r8-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
</resources>
<constraints>
<rsc_location id="l2" rsc="r7" node="n2" score="10"/>
<rsc_location id="l1" rsc="r2" node="n3" score="-50"/>
<rsc_order id="o2" first="g1" then="g5" kind="Optional"  />
<rsc_order id="o1" first="g5" then="r8" kind="Optional"  symmetrical="false"/>
<rsc_colocation id="ts" score="INFINITY"><resource_set id="ts1" sequential="false"><resource_ref id="r8"/><resource_ref id="g5"/></resource_set><resource_set id="ts2"><resource_ref id="g1"/></resource_set></rsc_colocation>
</constraints>
<rsc_defaults><meta_attributes id="defaults"><nvpair id="default-migration-threshold" name="migration-threshold" value="2"/>
</meta_attributes></rsc_defaults></configuration>
<status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="1"><lrm_resources>
</lrm_resources></lrm>
<transient_attributes id="1"><instance_attributes id="status-n1"></instance_attributes></transient_attributes></node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="2"><lrm_resources>
</lrm_resources></lrm>
<transient_attributes id="2"><instance_attributes id="status-n2"></instance_attributes></transient_attributes></node_state>
<node_state id="3" uname="n3" in_ccm="false" crmd="offline" join="down" expected="down" ><lrm id="3"><lrm_resources>
</lrm_resources></lrm>
<transient_attributes id="3"><instance_attributes id="status-n3"></instance_attributes></transient_attributes></node_state>
</status></cib>
