<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0"
  have-quorum="1" dc-uuid="1" execution-date="2000000">
<configuration><crm_config><cluster_property_set id="options">
<nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="freeze"/>
<nvpair id="option-stonith-enabled" name="stonith-enabled" value="false"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"><instance_attributes id="attributes-n1"></instance_attributes></node>
</nodes>
<resources>
<primitive id="r1" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r1-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
</resources>
<constraints>
<rsc_location id="l3" rsc="r1" node="n1" score="INFINITY"/>
<rsc_location id="l2" rsc="r1" node="n1" score="10"/>
<rsc_location id="l1" rsc="r1" node="n1" score="INFINITY"/>
</constraints>
<rsc_defaults><meta_attributes id="defaults">
</meta_attributes></rsc_defaults></configuration>
<status>
<node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="1"><lrm_resources>
<lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r1_last_failure_0" operation_key="r1_stop_0"
  operation="stop" crm_feature_set="3.0.14" transition-key="1:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:1;1:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="1" rc-code="1" op-status="0"
  interval="0" last-rc-change="1999990" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r1_start_0" operation_key="r1_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="2:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;2:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="2" rc-code="0" op-status="0"
  interval="0" last-rc-change="1999990" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="1"><instance_attributes id="status-n1"><nvpair id="status-n1-fail-count-r1#stop_0" name="fail-count-r1#stop_0" value="1"/><nvpair id="status-n1-last-failure-r1#stop_0" name="last-failure-r1#stop_0" value="1999990"/></instance_attributes></transient_attributes></node_state>
</status></cib>
