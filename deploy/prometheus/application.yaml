# For prometheus.yml: the HTTP addresses of an application's admin ports, and the rules beside this file.
rule_files:
  - application-alerts.yaml

scrape_configs:
  # One job for each application.
  - job_name: shop
    scrape_interval: 10s
    # If the admin ports have users and http_tls, with the token of a user who has the role monitor:
    #   scheme: https
    #   tls_config: { ca_file: ca.crt }
    #   authorization: { credentials_file: monitor.token }
    static_configs:
      - targets: ["localhost:7501", "localhost:7502", "localhost:7503"]
