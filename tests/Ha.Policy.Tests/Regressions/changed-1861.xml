<cib crm_feature_set="3.0.14" validate-with="pacemaker-3.9" epoch="1" num_updates="1" admin_epoch="0" have-quorum="0" dc-uuid="1" execution-date="2000000">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="option-no-quorum-policy" name="no-quorum-policy" value="freeze" />
        <nvpair id="option-stonith-enabled" name="stonith-enabled" value="true" />
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="attributes-n1"></instance_attributes>
      </node>
      <node id="2" uname="n2">
        <instance_attributes id="attributes-n2"></instance_attributes>
      </node>
      <node id="3" uname="n3">
        <instance_attributes id="attributes-n3">
          <nvpair id="node-n3-maintenance" name="maintenance" value="fence" />
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="r1" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="r1-monitor-50" name="monitor" interval="50s" timeout="20s" role="Stopped" />
        </operations>
      </primitive>
      <group id="g2">
        <primitive id="r3" class="ocf" provider="pacemaker" type="Dummy"></primitive>
        <primitive id="r4" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="r4-meta">
            <nvpair id="r4-meta-target-role" name="target-role" value="Started" />
          </meta_attributes>
          <operations>
            <op id="r4-stop-0" name="stop" interval="0s" timeout="20s" on-fail="block" />
          </operations>
        </primitive>
        <primitive id="r5" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="r5-meta">
            <nvpair id="r5-meta-maintenance" name="maintenance" value="true" />
          </meta_attributes>
          <operations>
            <op id="r5-monitor-10" name="monitor" interval="10s" timeout="20s" />
          </operations>
        </primitive>
      </group>
      <group id="g6">
        <primitive id="r7" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="r7-meta">
            <nvpair id="r7-meta-resource-stickiness" name="resource-stickiness" value="5" />
          </meta_attributes>
          <operations>
            <op id="r7-monitor-10" name="monitor" interval="10s" timeout="20s" on-fail="ignore" />
          </operations>
        </primitive>
        <primitive id="r8" class="ocf" provider="pacemaker" type="Dummy">
          <meta_attributes id="r8-meta">
            <nvpair id="r8-meta-resource-stickiness" name="resource-stickiness" value="5" />
            <nvpair id="r8-meta-target-role" name="target-role" value="Started" />
            <nvpair id="r8-meta-migration-threshold" name="migration-threshold" value="INFINITY" />
          </meta_attributes>
          <operations>
            <op id="r8-monitor-10" name="monitor" interval="10s" timeout="20s" />
          </operations>
        </primitive>
      </group>
      <clone id="c9">
        <group id="g10">
          <primitive id="r12" class="ocf" provider="pacemaker" type="Dummy">
            <operations>
              <op id="r12-monitor-10" name="monitor" interval="10s" timeout="20s" />
            </operations>
          </primitive>
        </group>
      </clone>
      <clone id="c13">
        <primitive id="r14" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="r14-monitor-10" name="monitor" interval="10s" timeout="20s" />
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_colocation id="t2" rsc="c13" with-rsc="g2" score="-INFINITY" />
      <rsc_colocation id="t1" rsc="c9" with-rsc="r1" node-attribute="color" score="-INFINITY" />
      <rsc_order id="o1" first="c13" then="g2" kind="Serialize" symmetrical="false" />
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="default-failure-timeout" name="failure-timeout" value="60s" />
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources></lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-n1">
          <nvpair id="status-n1-shutdown" name="shutdown" value="1500000000" />
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="n2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources></lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-n2"></instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="3" uname="n3" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="3">
        <lrm_resources></lrm_resources>
      </lrm>
      <transient_attributes id="3">
        <instance_attributes id="status-n3"></instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
