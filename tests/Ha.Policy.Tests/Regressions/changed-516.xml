<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="2000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="ignore" />
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="true" />
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="attributes-n1"></instance_attributes>
      </node>
      <node id="2" uname="n2">
        <instance_attributes id="attributes-n2">
          <nvpair id="node-n2-color" name="color" value="red" />
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <template id="template1" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="r2-stop-0" name="stop" interval="0s" timeout="20s" on-fail="ignore" />
        </operations>
      </template>
      <primitive id="r1" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="r1-meta">
          <nvpair id="r1-meta-multiple-active" name="multiple-active" value="stop_only" />
          <nvpair id="r1-meta-failure-timeout" name="failure-timeout" value="3600" />
        </meta_attributes>
        <operations>
          <op id="r1-monitor-10" name="monitor" interval="10s" timeout="20s" />
          <op id="r1-stop-0" name="stop" interval="0s" timeout="20s" on-fail="block" />
        </operations>
      </primitive>
      <primitive id="r2" template="template1"></primitive>
      <primitive id="r3" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="r3-meta">
          <nvpair id="r3-meta-requires" name="requires" value="fencing" />
        </meta_attributes>
        <operations>
          <op id="r3-monitor-10" name="monitor" interval="10s" timeout="20s" on-fail="ignore" />
          <op id="r3-stop-0" name="stop" interval="0s" timeout="20s" on-fail="stop" />
          <op id="r3-monitor-30" name="monitor" interval="30s" timeout="20s" enabled="false" />
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="l2" rsc="r2" node="n2" score="100" />
      <rsc_location id="l1" rsc="r3" node="n1" score="500" />
      <rsc_colocation id="t2" rsc="r3" with-rsc="r1" score="INFINITY" />
      <rsc_colocation id="t1" rsc="r2" with-rsc="r3" score="INFINITY" />
      <rsc_order id="o2" first="r2" then="r3" kind="Serialize" symmetrical="false" />
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="default-migration-threshold" name="migration-threshold" value="1" />
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r1_monitor_0" operation_key="r1_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r2_start_0" operation_key="r2_start_0" operation="start" crm_feature_set="3.0.14" transition-key="4:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;4:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r3_start_0" operation_key="r3_start_0" operation="start" crm_feature_set="3.0.14" transition-key="9:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;9:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r3_monitor_10000" operation_key="r3_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="10:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;10:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="10" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="old" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="old_start_0" operation_key="old_start_0" operation="start" crm_feature_set="3.0.14" transition-key="12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-n1"></instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r1_start_0" operation_key="r1_start_0" operation="start" crm_feature_set="3.0.14" transition-key="2:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;2:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r1_monitor_10000" operation_key="r1_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="3:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;3:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="3" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r2_last_failure_0" operation_key="r2_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="5" rc-code="7" op-status="0" interval="10000" last-rc-change="1999990" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
            <lrm_rsc_op id="r2_stop_0" operation_key="r2_stop_0" operation="stop" crm_feature_set="3.0.14" transition-key="6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1999990" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r2_start_0" operation_key="r2_start_0" operation="start" crm_feature_set="3.0.14" transition-key="7:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;7:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r2_monitor_10000" operation_key="r2_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="8:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;8:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="8" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="11:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;11:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="11" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-n2">
          <nvpair id="status-n2-fail-count-r2#monitor_10000" name="fail-count-r2#monitor_10000" value="1" />
          <nvpair id="status-n2-last-failure-r2#monitor_10000" name="last-failure-r2#monitor_10000" value="1999990" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
