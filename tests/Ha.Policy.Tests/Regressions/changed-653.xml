<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="2000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="ignore" />
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="false" />
        <nvpair id="option-start-failure-is-fatal" name="start-failure-is-fatal" value="false" />
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="attributes-n1">
          <nvpair id="node-n1-color" name="color" value="red" />
        </instance_attributes>
      </node>
      <node id="2" uname="n2" />
    </nodes>
    <resources>
      <template id="template1" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="r1-monitor-10" name="monitor" interval="40s" timeout="20s" />
          <op id="r1-monitor-40" name="monitor" interval="40s" timeout="20s" on-fail="stop" />
        </operations>
      </template>
      <primitive id="r1" template="template1"></primitive>
      <primitive id="r2" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="r2-monitor-10" name="monitor" interval="10s" timeout="20s" on-fail="restart" />
          <op id="r2-monitor-50" name="monitor" interval="50s" timeout="20s" role="Stopped" />
        </operations>
      </primitive>
      <primitive id="r3" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="r3-meta">
          <nvpair id="r3-meta-migration-threshold" name="migration-threshold" value="INFINITY" />
        </meta_attributes>
        <operations>
          <op id="r3-monitor-10" name="monitor" interval="10s" timeout="20s" on-fail="standby" />
        </operations>
      </primitive>
      <primitive id="r4" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="r4-meta">
          <nvpair id="r4-meta-is-managed" name="is-managed" value="false" />
        </meta_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="t2" rsc="r4" with-rsc="r1" score="100" />
      <rsc_colocation id="t1" rsc="r4" with-rsc="r2" influence="false" score="-100" />
      <rsc_order id="o1" first="r3" then="r4" kind="Mandatory" symmetrical="false" />
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="default-migration-threshold" name="migration-threshold" value="2" />
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1" />
      <transient_attributes id="1">
        <instance_attributes id="status-n1">
          <nvpair id="status-n1-shutdown" name="shutdown" value="1500000000" />
          <nvpair id="status-n1-fail-count-r1#stop_0" name="fail-count-r1#stop_0" value="INFINITY" />
          <nvpair id="status-n1-last-failure-r1#stop_0" name="last-failure-r1#stop_0" value="1999990" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="r1" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r1_monitor_0" operation_key="r1_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="6:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;6:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r2" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r2_monitor_0" operation_key="r2_monitor_0" operation="monitor" crm_feature_set="3.0.14" transition-key="10:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:7;10:1:7:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
          <lrm_resource id="r4" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="r4_start_0" operation_key="r4_start_0" operation="start" crm_feature_set="3.0.14" transition-key="15:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" transition-magic="0:0;15:1:0:aaaaaaaa-bbbb-cccc-dddd-eeeeeeeeeeee" call-id="15" rc-code="0" op-status="0" interval="0" last-rc-change="1000" exec-time="1" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" />
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-n2">
          <nvpair id="status-n2-fail-count-r3#monitor_10000" name="fail-count-r3#monitor_10000" value="2" />
          <nvpair id="status-n2-last-failure-r3#monitor_10000" name="last-failure-r3#monitor_10000" value="1999990" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
