# Use one job per application, and list each of its hosts. See docs/reference/metrics.md.
global:
  scrape_interval: 15s
rule_files: [alerts.yml]
scrape_configs:
  - job_name: moontide
    # authorization: { credentials_file: moontide.token }
    static_configs:
      - targets: ["127.0.0.1:7780"]
