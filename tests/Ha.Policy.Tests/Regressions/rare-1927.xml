<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0"
  have-quorum="1" dc-uuid="1" execution-date="2000000">
<configuration><crm_config><cluster_property_set id="options">
<nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="stop"/>
<nvpair id="option-stonith-enabled" name="stonith-enabled" value="true"/>
<nvpair id="option-stop-orphan-resources" name="stop-orphan-resources" value="false"/>
</cluster_property_set></crm_config>
<nodes>
<node id="1" uname="n1"><instance_attributes id="attributes-n1"><nvpair id="node-n1-color" name="color" value="red"/></instance_attributes></node>
<node id="2" uname="n2"><instance_attributes id="attributes-n2"></instance_attributes></node>
</nodes>
<resources>
<primitive id="r1" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="r1-ia"><nvpair id="r1-state" name="state" value="x"/>
</instance_attributes><meta_attributes id="r1-meta"><nvpair id="r1-meta-migration-threshold" name="migration-threshold" value="1"/><nvpair id="r1-meta-critical" name="critical" value="false"/></meta_attributes><operations><op id="r1-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="Fencing" class="stonith" type="fence_xvm">
<meta_attributes id="Fencing-meta"><nvpair id="Fencing-meta-priority" name="priority" value="-1"/></meta_attributes>
<operations><op id="Fencing-m" name="monitor" interval="60s" timeout="20s"/></operations>
</primitive>
</resources>
<constraints>

</constraints>
<rsc_defaults><meta_attributes id="defaults">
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
<lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r1_monitor_0" operation_key="r1_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="5:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;5:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="5" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="old" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="old_start_0" operation_key="old_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="10:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;10:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="10" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="1"><instance_attributes id="status-n1"><nvpair id="status-n1-shutdown" name="shutdown" value="1500000000"/></instance_attributes></transient_attributes></node_state>
<node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member" ><lrm id="2"><lrm_resources>
<lrm_resource id="Fencing" type="fence_xvm" class="stonith" >
<lrm_rsc_op id="Fencing_monitor_0" operation_key="Fencing_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="2" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r1_last_failure_0" operation_key="r1_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="6" rc-code="7" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
<lrm_rsc_op id="r1_stop_0" operation_key="r1_stop_0"
  operation="stop" crm_feature_set="3.0.14" transition-key="7:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;7:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="7" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r1_start_0" operation_key="r1_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="8:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;8:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="8" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="17139608347d106040a8508c83f370cc" op-force-restart=" state " op-restart-digest="17139608347d106040a8508c83f370cc"/>
<lrm_rsc_op id="r1_monitor_10000" operation_key="r1_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="9:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;9:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="9" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="eca59ef0a4bdd5ea2d15a8110a9c1923" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="2"><instance_attributes id="status-n2"><nvpair id="status-n2-fail-count-r1#monitor_10000" name="fail-count-r1#monitor_10000" value="INFINITY"/><nvpair id="status-n2-last-failure-r1#monitor_10000" name="last-failure-r1#monitor_10000" value="1000"/></instance_attributes></transient_attributes></node_state>
</status></cib>
