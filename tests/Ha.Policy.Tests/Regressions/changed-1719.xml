<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0" have-quorum="1" dc-uuid="1" execution-date="2000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="freeze" />
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="true" />
        <nvpair id="option-symmetric-cluster" name="symmetric-cluster" value="false" />
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="attributes-n1"></instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="r1" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="r1-monitor-20" name="monitor" interval="20s" timeout="20s" />
        </operations>
      </primitive>
      <group id="g2">
        <primitive id="r3" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="r3-monitor-10" name="monitor" interval="10s" timeout="20s" />
            <op id="r3-monitor-20" name="monitor" interval="20s" timeout="20s" />
            <op id="r3-monitor-0" name="monitor" interval="0s" timeout="20s" on-fail="fence" />
          </operations>
        </primitive>
        <primitive id="r4" class="ocf" provider="pacemaker" type="Dummy">
          <instance_attributes id="r4-ia">
            <nvpair id="r4-state" name="state" value="x" />
            <nvpair id="r4-fake" name="fake" value="1" />
          </instance_attributes>
          <meta_attributes id="r4-meta">
            <nvpair id="r4-meta-target-role" name="target-role" value="Started" />
          </meta_attributes>
        </primitive>
        <primitive id="r5" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="r5-stop-0" name="stop" interval="0s" timeout="20s" on-fail="ignore" />
          </operations>
        </primitive>
        <meta_attributes id="g2-meta">
          <nvpair id="g2-meta-maintenance" name="maintenance" value="true" />
        </meta_attributes>
      </group>
      <primitive id="Fencing" class="stonith" type="fence_xvm">
        <operations>
          <op id="Fencing-m" name="monitor" interval="60s" timeout="20s" />
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="l1" rsc="r1" node="n2" score="100" />
      <rsc_location id="lr" rsc="g2" node="n2" score="-INFINITY" resource-discovery="exclusive" />
      <rsc_location id="e-r1-n1" rsc="r1" node="n1" score="0" />
      <rsc_location id="e-r1-n2" rsc="r1" node="n2" score="100" />
      <rsc_location id="e-g2-n2" rsc="g2" node="n2" score="0" />
      <rsc_colocation id="t1" rsc="g2" with-rsc="r1" score="100" />
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults"></meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1" />
      <transient_attributes id="1">
        <instance_attributes id="status-n1">
          <nvpair id="status-n1-shutdown" name="shutdown" value="1500000000" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="false" crmd="offline" join="down" expected="down">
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
  </status>
</cib>
