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
<primitive id="r2" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r2-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="r3" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="r3-meta"><nvpair id="r3-meta-resource-stickiness" name="resource-stickiness" value="INFINITY"/></meta_attributes><operations><op id="r3-monitor-10" name="monitor" interval="10s" timeout="20s"  on-fail="ignore"/></operations></primitive>
<primitive id="r4" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r4-monitor-10" name="monitor" interval="10s" timeout="20s"  /><op id="r4-monitor-20" name="monitor" interval="20s" timeout="20s"  /><op id="r4-stop-0" name="stop" interval="0s" timeout="20s"  on-fail="block"/></operations></primitive>
</group>
<primitive id="r5" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r5-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<clone id="c6"><primitive id="r7" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r7-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive></clone>
<clone id="c8"><meta_attributes id="c8-meta"><nvpair id="c8-meta-clone-max" name="clone-max" value="3"/></meta_attributes><group id="g9">
<primitive id="r10" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r10-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
<primitive id="r11" class="ocf" provider="pacemaker" type="Dummy"><operations><op id="r11-monitor-10" name="monitor" interval="10s" timeout="20s"  /></operations></primitive>
</group></clone>
<primitive id="Fencing" class="stonith" type="fence_xvm">

<operations><op id="Fencing-m" name="monitor" interval="60s" timeout="20s"/></operations>
</primitive>
</resources>
<constraints>
<rsc_colocation id="t1" rsc="c6" with-rsc="g1"  score="INFINITY"/>
</constraints>
<rsc_defaults><meta_attributes id="defaults"><nvpair id="default-resource-stickiness" name="resource-stickiness" value="100"/>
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
<lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="3:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;3:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="3" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r2_start_0" operation_key="r2_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="4:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;4:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="4" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r2_monitor_10000" operation_key="r2_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:1;5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="5" rc-code="1" op-status="0"
  interval="10000" last-rc-change="1999990" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="7" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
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
</lrm_resource>
<lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="11:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;11:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="11" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r4_start_0" operation_key="r4_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="12" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r4_monitor_10000" operation_key="r4_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="13:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;13:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="13" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
<lrm_rsc_op id="r4_monitor_20000" operation_key="r4_monitor_20000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="14:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;14:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="14" rc-code="0" op-status="0"
  interval="20000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r5_start_0" operation_key="r5_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="16:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;16:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="16" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r5_monitor_10000" operation_key="r5_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="17:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;17:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="17" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r7_start_0" operation_key="r7_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="19:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;19:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="19" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r7_monitor_10000" operation_key="r7_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="20:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;20:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="20" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r10" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r10_monitor_0" operation_key="r10_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="23:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;23:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="23" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r10_start_0" operation_key="r10_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="24:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;24:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="24" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r10_monitor_10000" operation_key="r10_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="25:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;25:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="25" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r11" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r11_monitor_0" operation_key="r11_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="28:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;28:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="28" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r11_start_0" operation_key="r11_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="29:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;29:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="29" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r11_monitor_10000" operation_key="r11_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="30:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;30:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="30" rc-code="7" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="1"><instance_attributes id="status-n1"><nvpair id="status-n1-fail-count-r2#monitor_10000" name="fail-count-r2#monitor_10000" value="1"/><nvpair id="status-n1-last-failure-r2#monitor_10000" name="last-failure-r2#monitor_10000" value="1999990"/><nvpair id="status-n1-fail-count-r11#monitor_10000" name="fail-count-r11#monitor_10000" value="1"/><nvpair id="status-n1-last-failure-r11#monitor_10000" name="last-failure-r11#monitor_10000" value="1000"/></instance_attributes></transient_attributes></node_state>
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
  operation="monitor" crm_feature_set="3.0.14" transition-key="6:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;6:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="6" rc-code="7" op-status="0"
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
  operation="monitor" crm_feature_set="3.0.14" transition-key="15:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;15:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="15" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r5_monitor_0" operation_key="r5_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="18:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;18:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="18" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
</lrm_resource>
<lrm_resource id="r7" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r7_start_0" operation_key="r7_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="21:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;21:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="21" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r7_monitor_10000" operation_key="r7_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="22:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;22:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="22" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r10" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r10_start_0" operation_key="r10_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="26:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;26:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="26" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r10_monitor_10000" operation_key="r10_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="27:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;27:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="27" rc-code="0" op-status="0"
  interval="10000" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
<lrm_resource id="r11" type="Dummy" class="ocf" provider="pacemaker" >
<lrm_rsc_op id="r11_monitor_0" operation_key="r11_monitor_0"
  operation="monitor" crm_feature_set="3.0.14" transition-key="31:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:7;31:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="31" rc-code="7" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r11_start_0" operation_key="r11_start_0"
  operation="start" crm_feature_set="3.0.14" transition-key="32:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:0;32:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="32" rc-code="0" op-status="0"
  interval="0" last-rc-change="1000" exec-time="1" queue-time="0"
  op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
<lrm_rsc_op id="r11_monitor_10000" operation_key="r11_monitor_10000"
  operation="monitor" crm_feature_set="3.0.14" transition-key="33:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  transition-magic="0:1;33:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee"
  call-id="33" rc-code="1" op-status="0"
  interval="10000" last-rc-change="1999990" exec-time="1" queue-time="0"
  op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
</lrm_resource>
</lrm_resources></lrm>
<transient_attributes id="2"><instance_attributes id="status-n2"><nvpair id="status-n2-fail-count-r11#monitor_10000" name="fail-count-r11#monitor_10000" value="INFINITY"/><nvpair id="status-n2-last-failure-r11#monitor_10000" name="last-failure-r11#monitor_10000" value="1999990"/></instance_attributes></transient_attributes></node_state>
</status></cib>
