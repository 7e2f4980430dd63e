# Unit tests for `promtool test rules`, run by AlertRulesTests.
rule_files: [../../../packaging/monitoring/prometheus-alerts.yml]
evaluation_interval: 1m
tests:
  - name: one of two clusters dies, and stays dead for longer than the rule looks back
    interval: 1m
    input_series:
      - { series: 'up{job="a", instance="a1"}', values: 1x1600 }
      - { series: 'ha_agent_up{job="a", instance="a1"}', values: 1x1600 }
      - { series: 'up{job="b", instance="b1"}', values: 1x4 0x1595 }
      - { series: 'ha_agent_up{job="b", instance="b1"}', values: 1x4 stale }
      - { series: 'up{job="printer", instance="p"}', values: 0x1600 }
    promql_expr_test:
      - { expr: ALERTS, eval_time: 4m, exp_samples: [] }
      - expr: &firing group by (alertname, job) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples: &dead
          - { labels: '{alertname="HaNobodyKnows", job="b"}', value: 1 }
          - { labels: '{alertname="HaApiDown", job="b"}', value: 1 }
      - { expr: *firing, eval_time: 26h, exp_samples: *dead }

  - name: one ha-api dies; later the agent of the other node does
    interval: 1m
    input_series:
      - { series: 'up{job="a", instance="a1"}', values: 1x20 }
      - { series: 'ha_agent_up{job="a", instance="a1"}', values: 1x10 0x9 }
      - { series: 'up{job="a", instance="a2"}', values: 1x4 0x15 }
      - { series: 'ha_agent_up{job="a", instance="a2"}', values: 1x4 stale }
    promql_expr_test:
      - expr: &instances group by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 7m
        exp_samples:
          - { labels: '{alertname="HaApiDown", instance="a2"}', value: 1 }
      - expr: *instances
        eval_time: 15m
        exp_samples:
          - { labels: '{alertname="HaApiDown", instance="a2"}', value: 1 }
          - { labels: '{alertname="HaAgentDown", instance="a1"}', value: 1 }
          - { labels: '{alertname="HaNobodyKnows"}', value: 1 }

  - name: a job that is removed raises no alert
    interval: 1m
    input_series:
      - { series: 'up{job="a", instance="a1"}', values: 1x20 }
      - { series: 'ha_agent_up{job="a", instance="a1"}', values: 1x20 }
      - { series: 'up{job="b", instance="b1"}', values: 1x4 stale }
      - { series: 'ha_agent_up{job="b", instance="b1"}', values: 1x4 stale }
    promql_expr_test:
      - { expr: ALERTS, eval_time: 7m, exp_samples: [] }

  - name: no cluster has ever answered
    interval: 1m
    input_series:
      - { series: 'up{job="a", instance="a1"}', values: 0x10 }
    promql_expr_test:
      - expr: *firing
        eval_time: 5m
        exp_samples:
          - { labels: '{alertname="HaNobodyKnows"}', value: 1 }

  # From here on, the clusters web and mail share a job, and all clusters use the same node names and addresses.
  - name: health and maintenance are reported for each cluster, after their delays
    interval: 1m
    input_series:
      - { series: 'up{job="a", cluster="web", instance="w1"}', values: 1x250 }
      - { series: 'ha_agent_up{job="a", cluster="web", instance="w1"}', values: 1x250 }
      - { series: 'ha_unplanned_problems{job="a", cluster="web", instance="w1", level="down"}', values: 0 1x2 0x9 }
      - { series: 'ha_unplanned_problems{job="a", cluster="web", instance="w2", level="down"}', values: 0x12 }
      - { series: 'ha_unplanned_problems{job="a", cluster="mail", instance="m1", level="down"}', values: 0x12 }
      - { series: 'ha_unplanned_problems{job="a", cluster="web", instance="w1", level="warning"}', values: 0x12 }
      - { series: 'ha_unplanned_problems{job="a", cluster="mail", instance="m1", level="warning"}', values: 1x8 0x3 }
      - { series: 'ha_unplanned_problems{job="b", instance="b1", level="warning"}', values: 1x3 0x8 }
      - { series: 'ha_maintenance{job="a", cluster="web", instance="w1"}', values: 1x130 0x119 }
      - { series: 'ha_maintenance{job="a", cluster="mail", instance="m1"}', values: 0x120 1x129 }
      - { series: 'ha_maintenance{job="b", instance="b1"}', values: 1x250 }
      - { series: 'ha_heartbeat_lateness_seconds{job="a", cluster="web", instance="w1"}', values: 2x8 0x3 }
      - { series: 'ha_heartbeat_lateness_seconds{job="a", cluster="mail", instance="m1"}', values: 1x12 }
    promql_expr_test:
      - expr: &alerts group without (alertstate) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples: []
      - expr: *alerts
        eval_time: 3m
        exp_samples:
          - { labels: '{alertname="HaServiceDown", severity="critical", job="a", cluster="web"}', value: 1 }
      - expr: *alerts
        eval_time: 6m
        exp_samples:
          - { labels: '{alertname="HaNotRedundant", severity="warning", job="a", cluster="mail"}', value: 1 }
          - labels: '{alertname="HaHeartbeatsLate", severity="warning", job="a", cluster="web", instance="w1"}'
            value: 1
      - { expr: *alerts, eval_time: 10m, exp_samples: [] }
      - { expr: *alerts, eval_time: 3h59m, exp_samples: [] }
      - expr: *alerts
        eval_time: 4h5m
        exp_samples:
          - { labels: '{alertname="HaMaintenanceForgotten", severity="warning", job="b"}', value: 1 }

  - name: a cluster dies beside another one in the same job
    interval: 1m
    input_series:
      - { series: 'up{job="a", cluster="web", instance="w1"}', values: 1x10 }
      - { series: 'ha_agent_up{job="a", cluster="web", instance="w1"}', values: 1x10 }
      - { series: 'up{job="a", cluster="mail", instance="m1"}', values: 1x2 0x4 1x2 }
      - { series: 'ha_agent_up{job="a", cluster="mail", instance="m1"}', values: 1x2 stale _x4 1x2 }
      - { series: 'up{job="a", instance="printer"}', values: 0x10 }
    promql_expr_test:
      - { expr: *alerts, eval_time: 3m, exp_samples: [] }
      - expr: *alerts
        eval_time: 6m
        exp_samples:
          - { labels: '{alertname="HaNobodyKnows", severity="critical", job="a", cluster="mail"}', value: 1 }
          - { labels: '{alertname="HaApiDown", severity="warning", job="a", cluster="mail", instance="m1"}', value: 1 }
      - { expr: *alerts, eval_time: 9m, exp_samples: [] }

  - name: an address is held twice only within one cluster
    interval: 1m
    input_series:
      - { series: 'up{job="a", cluster="web", instance="w1"}', values: 1x10 }
      - { series: 'ha_agent_up{job="a", cluster="web", instance="w1"}', values: 1x10 }
      - { series: 'ha_vip_held{job="a", cluster="web", instance="w1", address="10.0.0.9", node="s1"}', values: 1x10 }
      - series: 'ha_vip_held{job="a", cluster="web", instance="w2", address="10.0.0.9", node="s1"}'
        values: 1x4 0x5
      - series: 'ha_vip_held{job="a", cluster="web", instance="w2", address="10.0.0.9", node="s2"}'
        values: 0x4 1x5
      - { series: 'ha_vip_held{job="a", cluster="mail", instance="m2", address="10.0.0.9", node="s2"}', values: 1x10 }
      - { series: 'ha_vip_held{job="b", instance="b2", address="10.0.0.9", node="s2"}', values: 1x10 }
    promql_expr_test:
      - { expr: ALERTS, eval_time: 4m, exp_samples: [] }
      - expr: *alerts
        eval_time: 7m
        exp_samples:
          - labels: '{alertname="HaAddressHeldTwice", severity="critical", job="a", cluster="web", address="10.0.0.9"}'
            value: 1

  - name: three failovers or timeouts are flapping; two that several nodes count, or a restart of ha-api, are not
    interval: 1m
    input_series:
      - { series: 'up{job="a", cluster="web", instance="w1"}', values: 1x50 }
      - { series: 'ha_agent_up{job="a", cluster="web", instance="w1"}', values: 1x50 }
      - { series: 'ha_failovers_total{job="a", cluster="web", instance="w1"}', values: 7x4 8x4 0x4 1x35 }
      - { series: 'ha_failovers_total{job="a", cluster="web", instance="w2"}', values: 0x4 1x4 2x4 3x35 }
      - { series: 'ha_failovers_total{job="a", cluster="mail", instance="m1"}', values: 0x4 1x4 2x40 }
      - { series: 'ha_failovers_total{job="a", cluster="mail", instance="m2"}', values: 0x4 1x4 2x40 }
      - { series: 'ha_failovers_total{job="b", instance="b1"}', values: 90x9 0x40 }
      - { series: 'ha_switchovers_total{job="b", instance="b1"}', values: 0+1x50 }
      - series: 'ha_heartbeat_timeouts_total{job="a", cluster="web", instance="w2", node="s1"}'
        values: 0x4 1x4 2x4 3x35
      - { series: 'ha_heartbeat_timeouts_total{job="a", cluster="mail", instance="m2", node="s1"}', values: 0x4 2x45 }
      - { series: 'ha_heartbeat_timeouts_total{job="a", cluster="mail", instance="m3", node="s1"}', values: 0x4 2x45 }
    promql_expr_test:
      - { expr: *alerts, eval_time: 14m, exp_samples: [] }
      - expr: *alerts
        eval_time: 18m
        exp_samples:
          - { labels: '{alertname="HaFailoverFlapping", severity="warning", job="a", cluster="web"}', value: 1 }
          - { labels: '{alertname="HaNodeFlapping", severity="warning", job="a", cluster="web", node="s1"}', value: 1 }
      - { expr: *alerts, eval_time: 40m, exp_samples: [] }

  - name: failed fencing, repeated failures and sustained loss raise alerts; success and one burst do not
    interval: 1m
    input_series:
      - { series: 'up{job="a", cluster="web", instance="w1"}', values: 1x45 }
      - { series: 'ha_agent_up{job="a", cluster="web", instance="w1"}', values: 1x45 }
      - { series: 'ha_fencing_total{job="a", cluster="web", instance="w1", result="failed"}', values: 0x4 1x40 }
      - { series: 'ha_fencing_total{job="a", cluster="mail", instance="m1", result="failed"}', values: 4x45 }
      - { series: 'ha_fencing_total{job="a", cluster="mail", instance="m1", result="succeeded"}', values: 0x4 1x40 }
      - series: 'ha_resource_operation_failures_total{job="a", cluster="mail", instance="m1", operation="start"}'
        values: 0x4 2x40
      - series: 'ha_resource_operation_failures_total{job="a", cluster="mail", instance="m1", operation="monitor"}'
        values: 0x4 3x40
      - series: 'ha_resource_operation_failures_total{job="a", cluster="web", instance="w1", operation="start"}'
        values: 0x4 4x40
      - series: 'ha_resource_operation_failures_total{job="a", cluster="web", instance="w2", operation="start"}'
        values: 0x4 4x40
      - { series: 'ha_heartbeat_packets_lost_total{job="b", instance="b1", node="s2"}', values: 0x4 1+1x4 5x35 }
      - series: 'ha_heartbeat_packets_lost_total{job="a", cluster="web", instance="w1", node="s2"}'
        values: 0x4 200x40
    promql_expr_test:
      - { expr: *alerts, eval_time: 4m, exp_samples: [] }
      - expr: *alerts
        eval_time: 10m
        exp_samples:
          - { labels: '{alertname="HaFencingFailed", severity="warning", job="a", cluster="web"}', value: 1 }
          - labels: '{alertname="HaResourceOperationsFailing", severity="warning", job="a", cluster="mail"}'
            value: 1
          - labels: '{alertname="HaHeartbeatsLost", severity="warning", job="b", instance="b1", node="s2"}'
            value: 1
      - { expr: *alerts, eval_time: 40m, exp_samples: [] }

  - name: planned work raises no alert, but a failure during it does
    interval: 1m
    input_series:
      - { series: 'up{job="a", cluster="web", instance="w1"}', values: 1x20 }
      - { series: 'ha_agent_up{job="a", cluster="web", instance="w1"}', values: 1x20 }
      - { series: 'ha_verdict{job="a", cluster="web", instance="w1", state="down"}', values: 1x20 }
      - { series: 'ha_unplanned_problems{job="a", cluster="web", instance="w1", level="down"}', values: 0x9 2x10 }
      - { series: 'ha_verdict{job="a", cluster="mail", instance="m1", state="warning"}', values: 1x20 }
      - { series: 'ha_unplanned_problems{job="a", cluster="mail", instance="m1", level="warning"}', values: 0x9 1x10 }
    promql_expr_test:
      - { expr: ALERTS, eval_time: 9m, exp_samples: [] }
      - expr: *alerts
        eval_time: 17m
        exp_samples:
          - { labels: '{alertname="HaServiceDown", severity="critical", job="a", cluster="web"}', value: 1 }
          - { labels: '{alertname="HaNotRedundant", severity="warning", job="a", cluster="mail"}', value: 1 }

  - name: an unplanned outage raises an alert; a planned one, or a restart of ha-api, does not
    interval: 1m
    input_series:
      - { series: 'up{job="a", cluster="web", instance="w1"}', values: 1x30 }
      - { series: 'ha_agent_up{job="a", cluster="web", instance="w1"}', values: 1x30 }
      - series: 'ha_outage_duration_seconds_count{job="a", cluster="web", address="10.0.0.9", planned="false"}'
        values: 0x4 1x25
      - series: 'ha_outage_duration_seconds_count{job="a", cluster="mail", address="10.0.0.9", planned="false"}'
        values: 3x4 0x25
      - series: 'ha_outage_duration_seconds_count{job="a", cluster="mail", address="10.0.0.9", planned="true"}'
        values: 0+1x30
    promql_expr_test:
      - { expr: *alerts, eval_time: 4m, exp_samples: [] }
      - expr: *alerts
        eval_time: 6m
        exp_samples:
          - labels: '{alertname="HaServiceInterrupted", severity="warning", job="a", cluster="web", address="10.0.0.9"}'
            value: 1
      - { expr: *alerts, eval_time: 25m, exp_samples: [] }

  - name: a standby raises an alert only after a day
    interval: 1m
    input_series:
      - { series: 'up{job="a", cluster="web", instance="w1"}', values: 1x1450 }
      - { series: 'ha_agent_up{job="a", cluster="web", instance="w1"}', values: 1x1450 }
      - { series: 'ha_node_standby{job="a", cluster="web", instance="w1", node="s2"}', values: 1x1450 }
      - { series: 'ha_node_standby{job="a", cluster="mail", instance="m1", node="s2"}', values: 0x60 1x1390 }
    promql_expr_test:
      - { expr: *alerts, eval_time: 23h59m, exp_samples: [] }
      - expr: *alerts
        eval_time: 24h5m
        exp_samples:
          - labels: '{alertname="HaStandbyForgotten", severity="warning", job="a", cluster="web", node="s2"}'
            value: 1

  - name: services and certificates are named, except a service that only an isolated node sees as down
    interval: 1m
    input_series:
      - { series: 'up{job="a", instance="a1"}', values: 1x70 }
      - { series: 'ha_agent_up{job="a", instance="a1"}', values: 1x70 }
      - { series: 'ha_service_state{job="a", instance="a1", service="shop", state="down"}', values: 1x70 }
      - { series: 'ha_service_state{job="a", instance="a1", service="wiki", state="down"}', values: 1x70 }
      - { series: 'ha_service_state{job="a", instance="a2", service="wiki", state="degraded"}', values: 1x70 }
      - { series: 'ha_certificate_state{job="a", certificate="www", state="failing"}', values: 1x70 }
      - { series: 'ha_certificate_expiry_timestamp_seconds{job="a", certificate="www"}', values: 99999x70 }
      - { series: 'ha_certificate_expiry_timestamp_seconds{job="a", certificate="old"}', values: 600x70 }
    promql_expr_test:
      - expr: group by (alertname, service, certificate) (ALERTS{alertstate="firing"})
        eval_time: 65m
        exp_samples:
          - { labels: '{alertname="HaSiteDown", service="shop"}', value: 1 }
          - { labels: '{alertname="HaSiteDegraded", service="wiki"}', value: 1 }
          - { labels: '{alertname="HaCertificateAtRisk", certificate="www"}', value: 1 }
          - { labels: '{alertname="HaCertificateExpired", certificate="old"}', value: 1 }
