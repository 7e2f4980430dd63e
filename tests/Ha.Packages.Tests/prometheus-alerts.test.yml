# Unit tests for `promtool test rules`, run by AlertRulesTests.
rule_files: [../../packaging/monitoring/prometheus-alerts.yml]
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
