# Scrapes the health ports of three nodes and three Keepers. See docs/operations/monitoring.md.
scrape_configs:
  # The alert rules count the targets of this job, so it must list only nodes.
  - job_name: spike
    static_configs:
      - targets: ["10.0.0.5:8600", "10.0.0.6:8600", "10.0.0.7:8600"]
  - job_name: spike-keepers
    static_configs:
      - targets: ["10.0.0.5:8601", "10.0.0.6:8601", "10.0.0.7:8601"]
# A copy of deploy/monitoring/alerts.yml.
rule_files: [alerts.yml]
