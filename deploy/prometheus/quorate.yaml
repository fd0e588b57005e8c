# For prometheus.yml: the nodes' HTTP addresses, and the rules beside this file.
rule_files:
  - alerts.yaml

scrape_configs:
  - job_name: quorate
    scrape_interval: 10s
    # If the nodes authenticate callers (server.users) and use http.tls:
    #   scheme: https
    #   tls_config: { ca_file: my-cluster/tls/ca.crt }
    #   authorization: { credentials_file: my-cluster/tokens/read.token }
    # The metrics of namespaces need the token of an operator, such as one with the role monitor.
    static_configs:
      - targets: ["localhost:9400", "localhost:9401", "localhost:9402"]
