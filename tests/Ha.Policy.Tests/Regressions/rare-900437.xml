<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0"
  have-quorum="1" dc-uuid="1" execution-date="2000000">
<configuration><crm_config><cluster_property_set id="options">
<nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="freeze"/>
<nvpair id="option-stonith-enabled" name="stonith-enabled" value="false"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"><instance_attributes id="attributes-n1"><nvpair id="node-n1-standby" name="standby" value="on"/></instance_attributes></node>
<node id="2" uname="n2"><instance_attributes id="attributes-n2"></instance_attributes></node>
</nodes>
<resources>
<primitive id="r1" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r1-monitor-50" name="monitor" interval="50s" timeout="20s" role="Stopped" /></operations></primitive>
<primitive id="r2" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r2-meta"><nvpair id="r2-meta-resource-stickiness" name="resource-stickiness" value="50"/><nvpair id="r2-meta-is-managed" name="is-managed" value="false"/></meta_attributes><operations><op id="r2-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<group id="g3">
<primitive id="r4" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r4-monitor-10" name="monitor" interval="10s" timeout="20s"  /><op id="r4-stop-0" name="stop" interval="0s" timeout="20s"  on-fail="block"/></operations></primitive>
<primitive id="r5" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r5-meta"><nvpair id="r5-meta-priority" name="priority" value="10"/><nvpair id="r5-meta-maintenance" name="maintenance" value="true"/></meta_attributes><operations><op id="r5-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="r6" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r6-meta"><nvpair id="r6-meta-multiple-active" name="multiple-active" value="stop_only"/><nvpair id="r6-meta-failure-timeout" name="failure-timeout" value="60s"/><nvpair id="r6-meta-target-role" name="target-role" value="stopped"/></meta_attributes><operations><op id="r6-monitor-10" name="monitor" interval="10s" timeout="20s"  on-fail="standby"/><op id="r6-stop-0" name="stop" interval="0s" timeout="20s"  on-fail="restart"/></operations></primitive>
</group>
<clone id="c7"><meta_attributes id="c7-meta"><nvpair id="c7-meta-clone-min" name="clone-min" value="1"/></meta_attributes><group id="g8">
<primitive id="r9" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="r9-ia"><nvpair id="r9-state" name="state" value="x"/>
</instance_attributes><operations><op id="r9-monitor-10" name="monitor" interval="10s" timeout="20s"  /><op id="r9-monitor-40" name="monitor" interval="40s" timeout="20s"  on-fail="demote"/><op id="r9-stop-0" name="stop" interval="0s" timeout="20s"  on-fail="restart"/></operations></primitive>
<primitive id="r10" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r10-meta"><nvpair id="r10-meta-is-managed" name="is-managed" value="false"/></meta_attributes><operations><op id="r10-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
</group></clone>
</resources>
<constraints>
<rsc_location id="l1" rsc="g3" node="n2" score="500"/>
<rsc_colocation id="t2" rsc="g3" with-rsc="c7"  score="INFINITY"/>
<rsc_colocation id="t1" rsc="r1" with-rsc="c7" influence="false" score="INFINITY"/>
</constraints>
<rsc_defaults><meta_attributes id="defaults"><nvpair id="default-migration-threshold" name="migration-threshold" value="3"/>
</meta_attributes></rsc_defaults></configuration>
<status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="1"><lrm_resources>
</lrm_resources></lrm>
<transient_attributes id="1"><instance_attributes id="status-n1"></instance_attributes></transient_attributes></node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="2"><lrm_resources>
</lrm_resources></lrm>
<transient_attributes id="2"><instance_attributes id="status-n2"></instance_attributes></transient_attributes></node_state>
</status></cib>
