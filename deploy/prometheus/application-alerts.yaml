# Alerts for applications that embed Quorate. Each job is one application: the replicas of a group,
# or the nodes that share groups. Only applications have the metric concerns_all, so these rules pass
# the key-value server by. The thresholds of the calls are examples: set them to your objectives.
groups:
  - name: quorate-application
    rules:
      - alert: QuorateApplicationDown
        expr: >-
          up == 0 and on (job, instance) last_over_time({__name__=~"quorate_(node_)?concerns_all"}[1d])
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          runbook: docs/library/METRICS.md#alerts
      - alert: QuorateApplicationHasNoLeader
        expr: >-
          sum by (job) (quorate_leading and on (job, instance) quorate_concerns_all) == 0
          or max by (job) (quorate_node_groups_leaderless) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.job }} has a group without a leader"
          runbook: docs/library/METRICS.md#alerts
      - alert: QuorateApplicationReplicaFailed
        expr: >-
          (quorate_running == 0 or quorate_node_failed == 1 or quorate_node_groups_failed > 0)
          and on (job, instance) {__name__=~"quorate_(node_)?concerns_all"}
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} has a replica that has failed"
          runbook: docs/library/METRICS.md#alerts
      - alert: QuorateApplicationHasConcerns
        expr: >-
          {__name__=~"quorate_(node_)?concerns_all"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} has a problem that needs a person"
          runbook: docs/library/METRICS.md#alerts
      - alert: QuorateApplicationSubmitsFail
        expr: >-
          sum by (job) (rate({__name__=~"quorate_(node_)?submit_seconds_count",outcome=~"overloaded|timeout|failed"}[5m]))
          / sum by (job) (rate({__name__=~"quorate_(node_)?submit_seconds_count"}[5m])) > 0.01
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "More than 1 % of the submits of {{ $labels.job }} fail"
          runbook: docs/library/METRICS.md#alerts
      - alert: QuorateApplicationReadsFail
        expr: >-
          sum by (job) (rate({__name__=~"quorate_(node_)?read_seconds_count",outcome=~"overloaded|timeout|failed"}[5m]))
          / sum by (job) (rate({__name__=~"quorate_(node_)?read_seconds_count"}[5m])) > 0.01
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "More than 1 % of the reads of {{ $labels.job }} fail"
          runbook: docs/library/METRICS.md#alerts
      - alert: QuorateApplicationRequestsFail
        expr: >-
          sum by (job) (rate({__name__=~"quorate_(node_)?port_calls_seconds_count",call!="other",outcome=~"overloaded|timeout|failed"}[5m]))
          / sum by (job) (rate({__name__=~"quorate_(node_)?port_calls_seconds_count",call!="other"}[5m])) > 0.05
        for: 5m
        labels:
          severity: critical
        annotations:
          summary: "More than 5 % of the requests at the client ports of {{ $labels.job }} fail"
          runbook: docs/library/METRICS.md#alerts
      - alert: QuorateApplicationSubmitsAreSlow
        expr: >-
          histogram_quantile(0.99, sum by (job, le) (rate({__name__=~"quorate_(node_)?submit_seconds_bucket",outcome=~"ok|rejected"}[5m]))) > 0.5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "More than 1 % of the submits of {{ $labels.job }} take over 0.5 s"
          runbook: docs/library/METRICS.md#alerts
      - alert: QuorateApplicationRequestsAreSlow
        expr: >-
          histogram_quantile(0.99, sum by (job, le) (rate({__name__=~"quorate_(node_)?port_calls_seconds_bucket",call!="other",outcome=~"ok|rejected"}[5m]))) > 0.5
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "More than 1 % of the requests at the client ports of {{ $labels.job }} take over 0.5 s"
          runbook: docs/library/METRICS.md#alerts
      - alert: QuorateApplicationExecuteIsBusy
        expr: >-
          sum by (job, instance) (rate(quorate_execute_seconds_sum[5m])) > 0.8
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.instance }} spends more than 80 % of its time in execute"
          runbook: docs/library/METRICS.md#alerts
      - alert: QuorateApplicationDiskIsSlow
        expr: >-
          histogram_quantile(0.99, sum by (job, instance, le) (rate({__name__=~"quorate_(node_)?log_sync_seconds_bucket"}[5m]))) > 0.1
          and on (job, instance) {__name__=~"quorate_(node_)?concerns_all"}
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: "More than 1 % of the syncs of {{ $labels.instance }} take over 0.1 s"
          runbook: docs/library/METRICS.md#alerts
      - alert: QuorateApplicationFeedIsFailing
        expr: >-
          {__name__=~"quorate_(node_)?feed_failing"} > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "The new events of a feed of {{ $labels.instance }} do not reach its disk"
          runbook: docs/library/METRICS.md#alerts
