<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="2000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="stop" />
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="true" />
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="attributes-n1">
          <nvpair id="node-n1-standby" name="standby" value="on" />
        </instance_attributes>
      </node>
      <node id="2" uname="n2">
        <instance_attributes id="attributes-n2"></instance_attributes>
      </node>
      <node id="3" uname="n3">
        <instance_attributes id="attributes-n3">
          <nvpair id="node-n3-color" name="color" value="red" />
          <nvpair id="node-n3-level" name="level" value="stopped" />
        </instance_attributes>
      </node>
      <node id="4" uname="n4">
        <instance_attributes id="attributes-n4">
          <nvpair id="node-n4-level" name="level" value="2.5" />
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <template id="template1" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="r4-monitor-10" name="monitor" interval="10s" timeout="20s" />
          <op id="r4-stop-0" name="stop" interval="0s" timeout="20s" on-fail="ignore" />
        </operations>
      </template>
      <primitive id="r1" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="r1-meta">
          <nvpair id="r1-meta-critical" name="critical" value="false" />
        </meta_attributes>
        <operations>
          <op id="r1-monitor-10" name="monitor" interval="10s" timeout="20s" />
        </operations>
      </primitive>
      <group id="g2">
        <primitive id="r3" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="r3-meta">
            <nvpair id="r3-meta-critical" name="critical" value="false" />
          </meta_attributes>
          <operations />
        </primitive>
        <primitive id="r4" template="template1">
          <meta_attributes id="r4-meta">
            <nvpair id="r4-meta-resource-stickiness" name="resource-stickiness" value="5" />
            <nvpair id="r4-meta-is-managed" name="is-managed" value="false" />
            <nvpair id="r4-meta-requires" name="requires" value="quorum" />
            <nvpair id="r4-meta-target-role" name="target-role" value="stopped" />
          </meta_attributes>
        </primitive>
      </group>
      <group id="g5">
        <primitive id="r6" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="r6-meta">
            <nvpair id="r6-meta-is-managed" name="is-managed" value="false" />
          </meta_attributes>
          <operations>
            <op id="r6-monitor-10" name="monitor" interval="10s" timeout="20s" />
            <op id="r6-monitor-30" name="monitor" interval="30s" timeout="20s" enabled="false" />
          </operations>
        </primitive>
        <primitive id="r7" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="r7-start-0" name="start" interval="0s" timeout="20s" on-fail="block" />
          </operations>
        </primitive>
        <primitive id="r8" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="r8-monitor-10" name="monitor" interval="10s" timeout="20s" on-fail="block" />
          </operations>
        </primitive>
        <meta_attributes id="g5-meta">
          <nvpair id="g5-meta-target-role" name="target-role" value="Stopped" />
        </meta_attributes>
      </group>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="Fencing-m" name="monitor" interval="60s" timeout="20s" />
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="lr" rsc="g2">
        <rule id="lr-r" score-attribute="level" boolean-op="or">
          <date_expression id="lr-e1" operation="date_spec">
            <date_spec id="lr-e1-s" hours="3" monthdays="24" />
          </date_expression>
          <expression id="lr-e2" attribute="color" operation="not_defined" />
        </rule>
      </rsc_location>
      <rsc_order id="os" kind="Optional">
        <resource_set id="os1" sequential="false">
          <resource_ref id="r1" />
          <resource_ref id="g2" />
        </resource_set>
        <resource_set id="os2">
          <resource_ref id="g5" />
        </resource_set>
      </rsc_order>
      <rsc_colocation id="ts" score="INFINITY">
        <resource_set id="ts1">
          <resource_ref id="g2" />
        </resource_set>
      </rsc_colocation>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="default-resource-stickiness" name="resource-stickiness" value="INFINITY" />
        <nvpair id="default-migration-threshold" name="migration-threshold" value="1" />
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_monitor_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;1:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="Fencing_start_0" operation_key="Fencing_start_0" operation="start" crm_feature_set="3.0.14" transition-key="5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;5:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
            <lrm_rsc_op id="Fencing_monitor_60000" operation_key="Fencing_monitor_60000" operation="monitor" crm_feature_set="3.0.14" transition-key="6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;6:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="6" rc-code="0" op-status="0" interval="60000" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" />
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
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_monitor_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;2:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-n2"></instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="3" uname="n3" in_ccm="true" crmd="offline" join="down" expected="member">
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_monitor_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="3:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;3:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="3">
        <instance_attributes id="status-n3"></instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="4" uname="n4" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="4">
        <lrm_resources>
          <lrm_resource id="Fencing" type="fence_xvm" class="stonith">
            <lrm_rsc_op id="Fencing_monitor_0" operation_key="Fencing_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="4:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;4:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="4">
        <instance_attributes id="status-n4"></instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
