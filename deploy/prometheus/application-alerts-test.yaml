# Run with: promtool test rules application-alerts-test.yaml
rule_files:
  - application-alerts.yaml

tests:
  - name: a healthy replica, whose application rejects many commands
    interval: 1m
    input_series:
      - series: 'quorate_concerns_all{job="shop",instance="a"}'
        values: 0x30
      - series: 'quorate_leading{job="shop",instance="a"}'
        values: 1x30
      - series: 'quorate_running{job="shop",instance="a"}'
        values: 1x30
      - series: 'up{job="shop",instance="a"}'
        values: 1x30
      - series: 'quorate_submit_seconds_count{job="shop",instance="a",outcome="ok"}'
        values: 0+1000x30
      - series: 'quorate_submit_seconds_count{job="shop",instance="a",outcome="rejected"}'
        values: 0+500x30
      - series: 'quorate_submit_seconds_count{job="shop",instance="a",outcome="timeout"}'
        values: 0+1x30
      - series: 'quorate_read_seconds_count{job="shop",instance="a",outcome="ok"}'
        values: 0+1000x30
      - series: 'quorate_read_seconds_count{job="shop",instance="a",outcome="rejected"}'
        values: 0+500x30
      - series: 'quorate_read_seconds_count{job="shop",instance="a",outcome="timeout"}'
        values: 0+1x30
      - series: 'quorate_port_calls_seconds_count{job="shop",instance="a",call="submit",outcome="ok"}'
        values: 0+1000x30
      - series: 'quorate_port_calls_seconds_count{job="shop",instance="a",call="submit",outcome="rejected"}'
        values: 0+500x30
      - series: 'quorate_port_calls_seconds_count{job="shop",instance="a",call="submit",outcome="timeout"}'
        values: 0+1x30
      - series: 'quorate_submit_seconds_bucket{job="shop",instance="a",outcome="ok",le="0.1"}'
        values: 0+999x30
      - series: 'quorate_submit_seconds_bucket{job="shop",instance="a",outcome="ok",le="0.5"}'
        values: 0+999x30
      - series: 'quorate_submit_seconds_bucket{job="shop",instance="a",outcome="ok",le="1.0"}'
        values: 0+1000x30
      - series: 'quorate_submit_seconds_bucket{job="shop",instance="a",outcome="ok",le="+Inf"}'
        values: 0+1000x30
      - series: 'quorate_port_calls_seconds_bucket{job="shop",instance="a",call="submit",outcome="ok",le="0.1"}'
        values: 0+999x30
      - series: 'quorate_port_calls_seconds_bucket{job="shop",instance="a",call="submit",outcome="ok",le="0.5"}'
        values: 0+999x30
      - series: 'quorate_port_calls_seconds_bucket{job="shop",instance="a",call="submit",outcome="ok",le="1.0"}'
        values: 0+1000x30
      - series: 'quorate_port_calls_seconds_bucket{job="shop",instance="a",call="submit",outcome="ok",le="+Inf"}'
        values: 0+1000x30
      - series: 'quorate_log_sync_seconds_bucket{job="shop",instance="a",le="0.1"}'
        values: 0+999x30
      - series: 'quorate_log_sync_seconds_bucket{job="shop",instance="a",le="0.5"}'
        values: 0+999x30
      - series: 'quorate_log_sync_seconds_bucket{job="shop",instance="a",le="1.0"}'
        values: 0+1000x30
      - series: 'quorate_log_sync_seconds_bucket{job="shop",instance="a",le="+Inf"}'
        values: 0+1000x30
      - series: 'quorate_execute_seconds_sum{job="shop",instance="a",outcome="ok"}'
        values: 0+6x30
      - series: 'quorate_feed_failing{job="shop",instance="a"}'
        values: 0x30
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: []

  - name: a replica with every trouble
    interval: 1m
    input_series:
      - series: 'quorate_concerns_all{job="shop",instance="a"}'
        values: 1x30
      - series: 'quorate_leading{job="shop",instance="a"}'
        values: 0x30
      - series: 'quorate_running{job="shop",instance="a"}'
        values: 0x30
      - series: 'up{job="shop",instance="a"}'
        values: 0x30
      - series: 'quorate_submit_seconds_count{job="shop",instance="a",outcome="ok"}'
        values: 0+1000x30
      - series: 'quorate_submit_seconds_count{job="shop",instance="a",outcome="rejected"}'
        values: 0+500x30
      - series: 'quorate_submit_seconds_count{job="shop",instance="a",outcome="timeout"}'
        values: 0+100x30
      - series: 'quorate_read_seconds_count{job="shop",instance="a",outcome="ok"}'
        values: 0+1000x30
      - series: 'quorate_read_seconds_count{job="shop",instance="a",outcome="rejected"}'
        values: 0+500x30
      - series: 'quorate_read_seconds_count{job="shop",instance="a",outcome="timeout"}'
        values: 0+100x30
      - series: 'quorate_port_calls_seconds_count{job="shop",instance="a",call="submit",outcome="ok"}'
        values: 0+1000x30
      - series: 'quorate_port_calls_seconds_count{job="shop",instance="a",call="submit",outcome="rejected"}'
        values: 0+500x30
      - series: 'quorate_port_calls_seconds_count{job="shop",instance="a",call="submit",outcome="timeout"}'
        values: 0+100x30
      - series: 'quorate_submit_seconds_bucket{job="shop",instance="a",outcome="ok",le="0.1"}'
        values: 0+900x30
      - series: 'quorate_submit_seconds_bucket{job="shop",instance="a",outcome="ok",le="0.5"}'
        values: 0+900x30
      - series: 'quorate_submit_seconds_bucket{job="shop",instance="a",outcome="ok",le="1.0"}'
        values: 0+1000x30
      - series: 'quorate_submit_seconds_bucket{job="shop",instance="a",outcome="ok",le="+Inf"}'
        values: 0+1000x30
      - series: 'quorate_port_calls_seconds_bucket{job="shop",instance="a",call="submit",outcome="ok",le="0.1"}'
        values: 0+900x30
      - series: 'quorate_port_calls_seconds_bucket{job="shop",instance="a",call="submit",outcome="ok",le="0.5"}'
        values: 0+900x30
      - series: 'quorate_port_calls_seconds_bucket{job="shop",instance="a",call="submit",outcome="ok",le="1.0"}'
        values: 0+1000x30
      - series: 'quorate_port_calls_seconds_bucket{job="shop",instance="a",call="submit",outcome="ok",le="+Inf"}'
        values: 0+1000x30
      - series: 'quorate_log_sync_seconds_bucket{job="shop",instance="a",le="0.1"}'
        values: 0+900x30
      - series: 'quorate_log_sync_seconds_bucket{job="shop",instance="a",le="0.5"}'
        values: 0+900x30
      - series: 'quorate_log_sync_seconds_bucket{job="shop",instance="a",le="1.0"}'
        values: 0+1000x30
      - series: 'quorate_log_sync_seconds_bucket{job="shop",instance="a",le="+Inf"}'
        values: 0+1000x30
      - series: 'quorate_execute_seconds_sum{job="shop",instance="a",outcome="ok"}'
        values: 0+55x30
      - series: 'quorate_feed_failing{job="shop",instance="a"}'
        values: 1x30
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - { labels: '{alertname="QuorateApplicationDown"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationHasNoLeader"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationReplicaFailed"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationHasConcerns"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationSubmitsFail"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationReadsFail"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationRequestsFail"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationSubmitsAreSlow"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationRequestsAreSlow"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationExecuteIsBusy"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationFeedIsFailing"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationDiskIsSlow"}', value: 1 }

  - name: a node with every trouble, whose groups execute side by side
    interval: 1m
    input_series:
      - series: 'quorate_node_concerns_all{job="shop",instance="a"}'
        values: 1x30
      - series: 'quorate_node_groups_leaderless{job="shop",instance="a"}'
        values: 1x30
      - series: 'quorate_node_groups_failed{job="shop",instance="a"}'
        values: 2x30
      - series: 'up{job="shop",instance="a"}'
        values: 0x30
      - series: 'quorate_node_submit_seconds_count{job="shop",instance="a",outcome="ok"}'
        values: 0+1000x30
      - series: 'quorate_node_submit_seconds_count{job="shop",instance="a",outcome="rejected"}'
        values: 0+500x30
      - series: 'quorate_node_submit_seconds_count{job="shop",instance="a",outcome="timeout"}'
        values: 0+100x30
      - series: 'quorate_node_read_seconds_count{job="shop",instance="a",outcome="ok"}'
        values: 0+1000x30
      - series: 'quorate_node_read_seconds_count{job="shop",instance="a",outcome="rejected"}'
        values: 0+500x30
      - series: 'quorate_node_read_seconds_count{job="shop",instance="a",outcome="timeout"}'
        values: 0+100x30
      - series: 'quorate_node_port_calls_seconds_count{job="shop",instance="a",call="submit",outcome="ok"}'
        values: 0+1000x30
      - series: 'quorate_node_port_calls_seconds_count{job="shop",instance="a",call="submit",outcome="rejected"}'
        values: 0+500x30
      - series: 'quorate_node_port_calls_seconds_count{job="shop",instance="a",call="submit",outcome="timeout"}'
        values: 0+100x30
      - series: 'quorate_node_submit_seconds_bucket{job="shop",instance="a",outcome="ok",le="0.1"}'
        values: 0+900x30
      - series: 'quorate_node_submit_seconds_bucket{job="shop",instance="a",outcome="ok",le="0.5"}'
        values: 0+900x30
      - series: 'quorate_node_submit_seconds_bucket{job="shop",instance="a",outcome="ok",le="1.0"}'
        values: 0+1000x30
      - series: 'quorate_node_submit_seconds_bucket{job="shop",instance="a",outcome="ok",le="+Inf"}'
        values: 0+1000x30
      - series: 'quorate_node_port_calls_seconds_bucket{job="shop",instance="a",call="submit",outcome="ok",le="0.1"}'
        values: 0+900x30
      - series: 'quorate_node_port_calls_seconds_bucket{job="shop",instance="a",call="submit",outcome="ok",le="0.5"}'
        values: 0+900x30
      - series: 'quorate_node_port_calls_seconds_bucket{job="shop",instance="a",call="submit",outcome="ok",le="1.0"}'
        values: 0+1000x30
      - series: 'quorate_node_port_calls_seconds_bucket{job="shop",instance="a",call="submit",outcome="ok",le="+Inf"}'
        values: 0+1000x30
      - series: 'quorate_node_log_sync_seconds_bucket{job="shop",instance="a",le="0.1"}'
        values: 0+900x30
      - series: 'quorate_node_log_sync_seconds_bucket{job="shop",instance="a",le="0.5"}'
        values: 0+900x30
      - series: 'quorate_node_log_sync_seconds_bucket{job="shop",instance="a",le="1.0"}'
        values: 0+1000x30
      - series: 'quorate_node_log_sync_seconds_bucket{job="shop",instance="a",le="+Inf"}'
        values: 0+1000x30
      - series: 'quorate_node_execute_seconds_sum{job="shop",instance="a",outcome="ok"}'
        values: 0+55x30
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples:
          - { labels: '{alertname="QuorateApplicationDown"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationHasNoLeader"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationReplicaFailed"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationHasConcerns"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationSubmitsFail"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationReadsFail"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationRequestsFail"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationSubmitsAreSlow"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationRequestsAreSlow"}', value: 1 }
          - { labels: '{alertname="QuorateApplicationDiskIsSlow"}', value: 1 }

  - name: a key-value server in trouble
    interval: 1m
    input_series:
      - series: 'up{job="shop",instance="a"}'
        values: 0x30
      - series: 'quorate_running{job="shop",instance="a"}'
        values: 0x30
      - series: 'quorate_leading{job="shop",instance="a"}'
        values: 0x30
      - series: 'quorate_log_sync_seconds_bucket{job="shop",instance="a",le="0.1"}'
        values: 0+900x30
      - series: 'quorate_log_sync_seconds_bucket{job="shop",instance="a",le="0.5"}'
        values: 0+900x30
      - series: 'quorate_log_sync_seconds_bucket{job="shop",instance="a",le="1.0"}'
        values: 0+1000x30
      - series: 'quorate_log_sync_seconds_bucket{job="shop",instance="a",le="+Inf"}'
        values: 0+1000x30
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 25m
        exp_samples: []
