# Alerts that wait for days, which would take minutes to test at the interval of alerts-test.yml.
rule_files: [alerts.yml]
evaluation_interval: 1h
tests:
  - name: a forgotten hold alerts until the upgrade is finalized
    interval: 4m
    input_series:
      - {series: 'spike_feature_level_supported{instance="a"}', values: '6x1120'}
      - {series: 'spike_feature_level{instance="a"}', values: '5x1100 6x20'}
    alert_rule_test:
      - {eval_time: 71h, alertname: SpikeUpgradeNotFinalized}
      - eval_time: 73h
        alertname: SpikeUpgradeNotFinalized
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#node-alerts"
              summary: "An upgrade has not been finalized for three days, so some features and security fixes are off"
              description: "Run 'spike operator upgrade status'. Finalize the upgrade, or roll it back."
      - {eval_time: 74h, alertname: SpikeUpgradeNotFinalized}
