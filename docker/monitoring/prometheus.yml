# For Prometheus on the application's host. On another host, set bandeng.metrics-token and uncomment the credentials.
global:
  scrape_interval: 30s

rule_files: [ alerts.yml ]

scrape_configs:
  - job_name: bandeng
    metrics_path: /actuator/prometheus
    # authorization: { credentials: the-token }
    static_configs:
      - targets: [ "127.0.0.1:8080" ]
