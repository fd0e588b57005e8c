# Checks the alerts of a second site that watches only its learner:
#   promtool test rules alerts-test.yaml
rule_files:
  - alerts.yaml

tests:
  - name: an idle cluster is quiet, and a lost main site is not
    interval: 1m
    input_series:
      - series: quorate_node_info{job="quorate", instance="far1:9400", cluster="c"}
        values: 1x20
      - series: quorate_leading{job="quorate", instance="far1:9400"}
        values: 0x20
      - series: quorate_learner_lag_seconds{job="quorate", instance="far1:9400"}
        values: 1x10 60+60x9
      - series: quorate_learner_lag_positions{job="quorate", instance="far1:9400"}
        values: 0x20
    alert_rule_test:
      - { eval_time: 10m, alertname: QuorateLearnerLags }
      - { eval_time: 10m, alertname: QuorateNoLeader }
      - eval_time: 12m
        alertname: QuorateLearnerLags
        exp_alerts: &lags
          - exp_labels: { severity: warning, job: quorate, instance: "far1:9400" }
            exp_annotations:
              summary: "the learner far1:9400 is cut off, or more than 30 s or 10,000 positions behind"
              runbook: docs/RUNBOOKS.md#quoratelearnerlags
      - eval_time: 12m
        alertname: QuorateNoLeader
        exp_alerts: &leaderless
          - exp_labels: { severity: critical, cluster: c }
            exp_annotations:
              summary: "no node of c leads: writes are refused"
              runbook: docs/RUNBOOKS.md#quoratenoleader

  - name: many positions within a short time
    interval: 1m
    input_series:
      - series: quorate_learner_lag_seconds{job="quorate", instance="far1:9400"}
        values: 10x5
      - series: quorate_learner_lag_positions{job="quorate", instance="far1:9400"}
        values: 50000x5
    alert_rule_test:
      - { eval_time: 2m, alertname: QuorateLearnerLags, exp_alerts: *lags }

  - name: a voter is no learner
    interval: 1m
    input_series:
      - series: quorate_node_info{job="quorate", instance="db1:9400", cluster="c"}
        values: 1x2
      - series: quorate_leading{job="quorate", instance="db1:9400"}
        values: 0x2
      - series: quorate_learner_lag_seconds{job="quorate", instance="db1:9400"}
        values: NaN NaN NaN
    alert_rule_test:
      - { eval_time: 2m, alertname: QuorateLearnerLags }
      - { eval_time: 2m, alertname: QuorateNoLeader, exp_alerts: *leaderless }
