<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="2000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="ignore" />
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="true" />
        <nvpair id="option-stop-orphan-actions" name="stop-orphan-actions" value="false" />
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n4">
        <instance_attributes id="attributes-n4"></instance_attributes>
      </node>
      <node id="2" uname="n3">
        <instance_attributes id="attributes-n3"></instance_attributes>
      </node>
      <node id="3" uname="n2">
        <instance_attributes id="attributes-n2">
          <nvpair id="node-n2-color" name="color" value="red" />
        </instance_attributes>
      </node>
      <node id="4" uname="n1">
        <instance_attributes id="attributes-n1">
          <nvpair id="node-n1-color" name="color" value="red" />
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <template id="template1" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="r3-start-0" name="start" interval="0s" timeout="20s" on-fail="ignore" />
        </operations>
      </template>
      <group id="g1">
        <primitive id="r2" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="r2-meta">
            <nvpair id="r2-meta-multiple-active" name="multiple-active" value="stop_only" />
            <nvpair id="r2-meta-migration-threshold" name="migration-threshold" value="2" />
            <nvpair id="r2-meta-failure-timeout" name="failure-timeout" value="3600" />
          </meta_attributes>
          <operations>
            <op id="r2-stop-0" name="stop" interval="0s" timeout="20s" on-fail="ignore" />
          </operations>
        </primitive>
        <primitive id="r3" template="template1">
          <meta_attributes id="r3-meta">
            <nvpair id="r3-meta-migration-threshold" name="migration-threshold" value="INFINITY" />
          </meta_attributes>
        </primitive>
        <primitive id="r4" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="r4-meta">
            <nvpair id="r4-meta-multiple-active" name="multiple-active" value="block" />
          </meta_attributes>
          <operations>
            <op id="r4-monitor-10" name="monitor" interval="10s" timeout="20s" />
            <op id="r4-monitor-20" name="monitor" interval="20s" timeout="20s" />
          </operations>
        </primitive>
      </group>
      <primitive id="r5" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="r5-meta">
          <nvpair id="r5-meta-resource-stickiness" name="resource-stickiness" value="0" />
        </meta_attributes>
      </primitive>
      <primitive id="r6" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="r6-meta">
          <nvpair id="r6-meta-priority" name="priority" value="1" />
          <nvpair id="r6-meta-restart-type" name="restart-type" value="restart" />
        </meta_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="lr" rsc="g1" resource-discovery="always">
        <rule id="lr-r" score-attribute="level" boolean-op="or">
          <date_expression id="lr-e1" operation="in_range" start="1970-01-24T03:00:00Z">
            <duration id="lr-e1-d" weeks="2" />
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_colocation id="t2" rsc="g1" with-rsc="r6" score="100" />
      <rsc_colocation id="t1" rsc="r5" with-rsc="g1" score="INFINITY" />
      <rsc_order id="o1" first="g1" then="r6" kind="Serialize" symmetrical="false" />
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults"></meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="n4" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r2_start_0" operation_key="r2_start_0" operation="start" crm_feature_set="3.0.14" transition-key="2:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;2:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="5:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;5:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="9:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;9:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="23:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;23:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="23" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-n4">
          <nvpair id="status-n4-shutdown" name="shutdown" value="1500000000" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n3" in_ccm="true" crmd="online" join="down" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="3:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;3:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="6:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;6:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r4_start_0" operation_key="r4_start_0" operation="start" crm_feature_set="3.0.14" transition-key="10:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;10:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r4_monitor_10000" operation_key="r4_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="11:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;11:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="11" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
            <lrm_rsc_op id="r4_monitor_20000" operation_key="r4_monitor_20000" operation="monitor" crm_feature_set="3.0.14" transition-key="12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;12:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="12" rc-code="0" op-status="0" interval="20000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
          </lrm_resource>
          <lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r5_monitor_0" operation_key="r5_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="20:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;20:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="20" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r6_monitor_0" operation_key="r6_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="24:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;24:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="24" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-n3"></instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="3" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;7:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="13:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;13:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="13" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r5_monitor_0" operation_key="r5_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="21:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;21:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="21" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r6" type="Dummy" class="ocf" provider="pacemaker" />
        </lrm_resources>
      </lrm>
      <transient_attributes id="3">
        <instance_attributes id="status-n2"></instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="4" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="4">
        <lrm_resources>
          <lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="4:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;4:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r3" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r3_monitor_0" operation_key="r3_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="8:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;8:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r4_monitor_0" operation_key="r4_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="14:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;14:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="14" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r4_start_0" operation_key="r4_start_0" operation="start" crm_feature_set="3.0.14" transition-key="15:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;15:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="15" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="r4_monitor_10000" operation_key="r4_monitor_10000" operation="monitor" crm_feature_set="3.0.14" transition-key="16:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;16:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="16" rc-code="0" op-status="0" interval="10000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
            <lrm_rsc_op id="r4_monitor_20000" operation_key="r4_monitor_20000" operation="monitor" crm_feature_set="3.0.14" transition-key="17:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;17:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="17" rc-code="0" op-status="0" interval="20000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
            <lrm_rsc_op id="r4_stop_0" operation_key="r4_stop_0" operation="stop" crm_feature_set="3.0.14" transition-key="18:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:1;18:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="18" rc-code="1" op-status="0" interval="0" last-rc-change="1999990" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r5" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r5_monitor_0" operation_key="r5_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="22:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;22:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="22" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="4">
        <instance_attributes id="status-n1">
          <nvpair id="status-n1-fail-count-r4#stop_0" name="fail-count-r4#stop_0" value="INFINITY" />
          <nvpair id="status-n1-last-failure-r4#stop_0" name="last-failure-r4#stop_0" value="1999990" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
