# Alert rules for Prometheus: copy this file to its rules directory and list it under rule_files.
# The metrics are described in docs/reference/metrics.md. One node's report raises an alert, because the others may be
# cut off.
#
# A cluster is identified by the labels job and cluster. Give each cluster its own scrape job, or label all targets:
#   static_configs:
#     - { targets: ["s1:8443", "s2:8443"], labels: { cluster: web } }
#     - { targets: ["s3:8443", "s4:8443"], labels: { cluster: mail } }
groups:
  - name: ha-appliance
    rules:
      # The known clusters. A failed scrape removes a node's series, so this rule remembers a cluster from its first
      # response until its targets are removed.
      - record: job:ha_cluster:info
        expr: >
          (group by (job, cluster) (ha_agent_up) or group by (job, cluster) (last_over_time(job:ha_cluster:info[1d])))
          and on (job, cluster) up

      # Planned work raises no alert.
      - alert: HaServiceDown
        expr: max by (job, cluster) (ha_unplanned_problems{level="down"}) > 0
        for: 10s
        labels: { severity: critical }
        annotations:
          summary: "A service of cluster {{ or $labels.cluster $labels.job }} is down"
          description: "Run 'ha-agent status' on any node, or GET /api/v1/health, for the cause and the remedy."

      - alert: HaNobodyKnows
        expr: (job:ha_cluster:info unless on (job, cluster) ha_agent_up == 1) or absent(job:ha_cluster:info)
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: 'No node reports the state of cluster {{ or $labels.cluster $labels.job "(unknown)" }}'
          description: On every node that Prometheus scrapes, ha-agent or ha-api does not respond.

      - alert: HaAddressHeldTwice
        # Combines the reports of all nodes, because in a partition each node knows only its own state.
        expr: count by (job, cluster, address) (max by (job, cluster, address, node) (ha_vip_held) == 1) > 1
        for: 10s
        labels: { severity: critical }
        annotations:
          summary: "Several nodes of cluster {{ or $labels.cluster $labels.job }} hold {{ $labels.address }}"
          description: The likely cause is a network partition. Restore the heartbeat links, or stop one of the nodes.

      - alert: HaNotRedundant
        expr: max by (job, cluster) (ha_unplanned_problems{level="warning"}) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Cluster {{ or $labels.cluster $labels.job }} needs attention"
          description: The next failure may be an outage. GET /api/v1/health gives the cause and the remedy.

      - alert: HaAgentDown
        expr: ha_agent_up == 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The agent behind {{ $labels.instance }} does not respond"

      - alert: HaApiDown
        expr: up == 0 and on (job, cluster) job:ha_cluster:info
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Prometheus cannot scrape {{ $labels.instance }}: the node or its ha-api is down"

      - alert: HaMaintenanceForgotten
        expr: max by (job, cluster) (ha_maintenance) == 1
        for: 4h
        labels: { severity: warning }
        annotations:
          summary: "Cluster {{ or $labels.cluster $labels.job }} has been in maintenance for four hours"
          description: "Monitoring and failover are suspended. Run 'ha-agent maintenance off' when the work is done."

      - alert: HaStandbyForgotten
        expr: max by (job, cluster, node) (ha_node_standby) == 1
        for: 24h
        labels: { severity: warning }
        annotations:
          summary: >-
            Node {{ $labels.node }} of cluster {{ or $labels.cluster $labels.job }} has been in standby for a day
          description: The node cannot take over. Bring it online when the work is done.

      - alert: HaHeartbeatsLate
        expr: ha_heartbeat_lateness_seconds > 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} sends its heartbeats late: the machine is overloaded"

      # Every node counts the events of the whole cluster, so these rules take the maximum and not the sum.
      # increase() extrapolates, most of all from few samples; round() and "for" keep that from raising an alert.
      - alert: HaFailoverFlapping
        expr: round(max by (job, cluster) (increase(ha_failovers_total[30m]))) >= 3
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: "Cluster {{ or $labels.cluster $labels.job }} failed over {{ $value }} times in 30 minutes"
          description: "Run 'ha-agent events' for the causes, and put the unstable node in standby."

      - alert: HaServiceInterrupted
        # Also reports an outage that began and ended between two scrapes.
        expr: max by (job, cluster, address) (increase(ha_outage_duration_seconds_count{planned="false"}[15m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.address }} of cluster {{ or $labels.cluster $labels.job }} had an unplanned outage"
          description: GET /api/v1/incidents gives its cause and duration.

      - alert: HaNodeFlapping
        expr: round(max by (job, cluster, node) (increase(ha_heartbeat_timeouts_total[30m]))) >= 3
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: >-
            Node {{ $labels.node }} of cluster {{ or $labels.cluster $labels.job }} was declared dead {{ $value }}
            times in 30 minutes
          description: Check the node and its heartbeat links. GET /api/v1/jitter shows if the deadtime is too short.

      - alert: HaFencingFailed
        expr: max by (job, cluster) (increase(ha_fencing_total{result="failed"}[15m])) > 0
        labels: { severity: warning }
        annotations:
          summary: "Fencing failed on all devices in cluster {{ or $labels.cluster $labels.job }}"
          description: >-
            A node's resources cannot be recovered until it is fenced. Run 'ha-agent events' for the errors, and repair
            the fence devices.

      - alert: HaResourceOperationsFailing
        expr: >
          round(max by (job, cluster) (sum without (operation) (increase(ha_resource_operation_failures_total[30m]))))
          >= 5
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: >-
            {{ $value }} resource operations failed in cluster {{ or $labels.cluster $labels.job }} in 30 minutes
          description: "Run 'ha-agent events' for the resources and their errors."

      - alert: HaHeartbeatsLost
        # Counts the scrapes with new losses, so that one short interruption raises no alert.
        expr: changes(ha_heartbeat_packets_lost_total[15m]) >= 5
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} keeps losing heartbeat packets from {{ $labels.node }}"
          description: Further loss can cause a false failover. Check the network, or add a second heartbeat link.

      - alert: HaSiteDown
        # An isolated node sees every service as down, so one that another node sees served raises no alert.
        expr: >
          max by (job, cluster, service) (ha_service_state{state="down"}) == 1
          unless max by (job, cluster, service) (ha_service_state{state=~"online|degraded"}) == 1
        for: 30s
        labels: { severity: critical }
        annotations:
          summary: "Service {{ $labels.service }} of cluster {{ or $labels.cluster $labels.job }} is down"
          description: "Run 'ha-agent service list' for the cause."

      - alert: HaSiteDegraded
        expr: max by (job, cluster, service) (ha_service_state{state="degraded"}) == 1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "A server of service {{ $labels.service }} in cluster {{ or $labels.cluster $labels.job }} is down"
          description: "Run 'ha-agent haproxy' for the server and its last health check."

      - alert: HaCertificateAtRisk
        expr: max by (job, cluster, certificate, state) (ha_certificate_state{state=~"pending|failing|expiring"}) == 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "Certificate {{ $labels.certificate }} is {{ $labels.state }}"
          description: "Run 'ha-agent certificate list' for its expiry and the cause, then renew or replace it."

      - alert: HaCertificateExpired
        expr: max by (job, cluster, certificate) (ha_certificate_expiry_timestamp_seconds) < time()
        labels: { severity: critical }
        annotations:
          summary: "Certificate {{ $labels.certificate }} of cluster {{ or $labels.cluster $labels.job }} has expired"
          description: Clients reject it. Renew or replace it, or remove it if it is unused.
