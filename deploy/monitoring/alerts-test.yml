# promtool test rules deploy/monitoring/alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 30s
tests:
  - name: a lost leader alerts after 30 seconds, and a healthy cluster does not alert
    interval: 30s
    input_series:
      - {series: 'up{job="spike", instance="a"}', values: '1x20'}
      - {series: 'up{job="spike", instance="b"}', values: '1x20'}
      - {series: 'up{job="spike", instance="c"}', values: '1x20'}
      - {series: 'spike_serving{instance="a"}', values: '1x20'}
      - {series: 'spike_serving{instance="b"}', values: '1x20'}
      - {series: 'spike_serving{instance="c"}', values: '1x20'}
      - {series: 'spike_raft_role{instance="a", spike_raft_role="leader"}', values: '1x10 0x10'}
      - {series: 'spike_raft_role{instance="b", spike_raft_role="leader"}', values: '0x20'}
    alert_rule_test:
      - {eval_time: 4m, alertname: SpikeNoLeader}
      - {eval_time: 4m, alertname: SpikeMajorityAtRisk}
      - {eval_time: 4m, alertname: SpikeNodeNotServing}
      - eval_time: 8m
        alertname: SpikeNoLeader
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#no-leader"
              summary: "The cluster has no leader: writes fail, and reads work only with --consistency local"
              description: "A majority of the nodes are down or cannot reach each other. Run 'spike status' against any node to see which."
  - name: a broken sealer alerts, and a short failure or a Keeper without a sealer does not
    interval: 30s
    input_series:
      - {series: 'spike_raft_role{instance="a", spike_raft_role="leader"}', values: '1x30'}
      - {series: 'spike_keeper_storage{instance="a", keeper="1", address="https://k1", spike_keeper_storage="failed"}', values: '1x10 0x20'}
      - {series: 'spike_keeper_storage{instance="a", keeper="1", address="https://k1", spike_keeper_storage="saved"}', values: '0x10 1x20'}
      - {series: 'spike_keeper_storage{instance="a", keeper="2", address="https://k2", spike_keeper_storage="unreadable"}', values: '1x10 0x20'}
      - {series: 'spike_keeper_storage{instance="a", keeper="2", address="https://k2", spike_keeper_storage="failed"}', values: '0x10 1x20'}
      - {series: 'spike_keeper_storage{instance="a", keeper="3", address="https://k3", spike_keeper_storage="memory-only"}', values: '1x30'}
    alert_rule_test:
      - {eval_time: 4m, alertname: SpikeKeeperShardNotSaved}
      - eval_time: 12m
        alertname: SpikeKeeperShardNotSaved
        exp_alerts:
          - exp_labels: {severity: warning, keeper: "2", address: "https://k2"}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
              summary: "Keeper 2 at https://k2 cannot save its shard"
              description: "After a full restart, the cluster may need recovery shards. 'spike status' shows the sealer's error."
  - name: a server certificate alerts when it is overdue or cannot be reloaded, and a fresh short-lived one does not
    interval: 30s
    input_series:
      - {series: 'spike_server_certificate_expiry_seconds{instance="a"}', values: '864000x30'}
      - {series: 'spike_server_certificate_lifetime_seconds{instance="a"}', values: '7776000x30'}
      - {series: 'spike_server_certificate_reload_failed{instance="a"}', values: '1x30'}
      - {series: 'spike_server_certificate_expiry_seconds{instance="b"}', values: '432000x30'}
      - {series: 'spike_server_certificate_lifetime_seconds{instance="b"}', values: '518400x30'}
      - {series: 'spike_server_certificate_reload_failed{instance="b"}', values: '1x2 0x28'}
    alert_rule_test:
      - eval_time: 12m
        alertname: SpikeServerCertificateExpiresSoon
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
              summary: "The server certificate of a is about to expire, or has expired"
              description: "Check what renews it. Browsers and clients that use its host name cannot connect once it has expired."
      - eval_time: 12m
        alertname: SpikeServerCertificateNotReloaded
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
              summary: "a cannot load its renewed server certificate"
              description: "The node keeps using the old one, but could not restart. 'spike status' shows the cause."
  - name: a lost Keeper alerts even if a follower still reports that it holds its shard
    interval: 30s
    input_series:
      - {series: 'spike_raft_role{instance="a", spike_raft_role="leader"}', values: '1x20'}
      - {series: 'spike_raft_role{instance="b", spike_raft_role="leader"}', values: '0x20'}
      - {series: 'spike_keeper_state{instance="a", keeper="1", address="https://k1", spike_keeper_state="holds-shard"}', values: '1x20'}
      - {series: 'spike_keeper_state{instance="a", keeper="2", address="https://k2", spike_keeper_state="holds-shard"}', values: '0x20'}
      - {series: 'spike_keeper_state{instance="b", keeper="1", address="https://k1", spike_keeper_state="holds-shard"}', values: '0x20'}
      - {series: 'spike_keeper_state{instance="b", keeper="2", address="https://k2", spike_keeper_state="holds-shard"}', values: '1x20'}
    alert_rule_test:
      - eval_time: 8m
        alertname: SpikeKeeperWithoutShard
        exp_alerts:
          - exp_labels: {severity: warning, keeper: "2", address: "https://k2"}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
              summary: "Keeper 2 at https://k2 holds no shard"
              description: "Nodes can unseal automatically while enough Keepers remain. When the Keeper is back, the leader restores its shard within seconds."
  - name: a clock skew alert includes the node ID
    interval: 30s
    input_series:
      - {series: 'spike_clock_offset_seconds{instance="a", node="nexus-1"}', values: '0x20'}
      - {series: 'spike_clock_offset_seconds{instance="a", node="nexus-2"}', values: '-2x20'}
    alert_rule_test:
      - eval_time: 8m
        alertname: SpikeClockOff
        exp_alerts:
          - exp_labels: {severity: warning, node: nexus-2}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#node-alerts"
              summary: "The clock of nexus-2 is 2s off; check its NTP synchronization"
  - name: losing one of three nodes puts quorum at risk
    interval: 30s
    input_series:
      - {series: 'up{job="spike", instance="a"}', values: '1x20'}
      - {series: 'up{job="spike", instance="b"}', values: '1x20'}
      - {series: 'up{job="spike", instance="c"}', values: '0x20'}
      - {series: 'spike_serving{instance="a"}', values: '1x20'}
      - {series: 'spike_serving{instance="b"}', values: '1x20'}
    alert_rule_test:
      - eval_time: 5m
        alertname: SpikeMajorityAtRisk
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#read-the-status"
              summary: "Serving nodes: 2; quorum is lost, or will be if one more node fails"
      - eval_time: 5m
        alertname: SpikeNodeDown
        exp_alerts:
          - exp_labels: {severity: warning, job: spike, instance: c}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#node-down"
              summary: "c is down"
              description: "The cluster stays available while it has a quorum. Check the process and its log."
  - name: a voter that is not a target, such as a pending pod, puts quorum at risk in three nodes but not in five
    interval: 30s
    input_series:
      - {series: 'up{job="spike", namespace="three", instance="a"}', values: '1x20'}
      - {series: 'up{job="spike", namespace="three", instance="b"}', values: '1x20'}
      - {series: 'spike_serving{namespace="three", instance="a"}', values: '1x20'}
      - {series: 'spike_serving{namespace="three", instance="b"}', values: '1x20'}
      - {series: 'spike_raft_voters{namespace="three", instance="a"}', values: '3x20'}
      - {series: 'spike_serving{namespace="five", instance="a"}', values: '1x20'}
      - {series: 'spike_serving{namespace="five", instance="b"}', values: '1x20'}
      - {series: 'spike_serving{namespace="five", instance="c"}', values: '1x20'}
      - {series: 'spike_serving{namespace="five", instance="d"}', values: '1x20'}
      - {series: 'spike_raft_voters{namespace="five", instance="a"}', values: '5x20'}
    alert_rule_test:
      - eval_time: 5m
        alertname: SpikeMajorityAtRisk
        exp_alerts:
          - exp_labels: {severity: critical, namespace: three}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#read-the-status"
              summary: "Serving nodes: 2; quorum is lost, or will be if one more node fails"
  - name: all nodes down is critical, even though no node reports metrics
    interval: 30s
    input_series:
      - {series: 'up{job="spike", instance="a"}', values: '0x20'}
      - {series: 'up{job="spike", instance="b"}', values: '0x20'}
      - {series: 'up{job="spike", instance="c"}', values: '0x20'}
    alert_rule_test:
      - eval_time: 5m
        alertname: SpikeNoLeader
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#no-leader"
              summary: "The cluster has no leader: writes fail, and reads work only with --consistency local"
              description: "A majority of the nodes are down or cannot reach each other. Run 'spike status' against any node to see which."
      - eval_time: 5m
        alertname: SpikeMajorityAtRisk
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#read-the-status"
              summary: "Serving nodes: 0; quorum is lost, or will be if one more node fails"
  - name: all nodes sealed is critical, even though one of them is the leader
    interval: 30s
    input_series:
      - {series: 'up{job="spike", instance="a"}', values: '1x20'}
      - {series: 'up{job="spike", instance="b"}', values: '1x20'}
      - {series: 'up{job="spike", instance="c"}', values: '1x20'}
      - {series: 'spike_serving{instance="a"}', values: '0x20'}
      - {series: 'spike_serving{instance="b"}', values: '0x20'}
      - {series: 'spike_serving{instance="c"}', values: '0x20'}
      - {series: 'spike_raft_role{instance="a", spike_raft_role="leader"}', values: '1x20'}
    alert_rule_test:
      - {eval_time: 5m, alertname: SpikeNoLeader}
      - eval_time: 5m
        alertname: SpikeMajorityAtRisk
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#read-the-status"
              summary: "Serving nodes: 0; quorum is lost, or will be if one more node fails"
  - name: an SVID that is not renewed alerts before it expires
    interval: 30s
    input_series:
      - {series: 'spike_svid_expiry_seconds{job="spike", instance="a"}', values: '600x20'}
      - {series: 'spike_svid_expiry_seconds{job="spike", instance="b"}', values: '3600x20'}
      - {series: 'spike_svid_expiry_seconds{job="spike-keepers", instance="k"}', values: '600x20'}
    alert_rule_test:
      - {eval_time: 4m, alertname: SpikeIdentityEnds}
      - eval_time: 7m
        alertname: SpikeIdentityEnds
        exp_alerts:
          - exp_labels: {severity: critical, job: spike, instance: a}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
              summary: "The SVID of a expires in less than five minutes and has not been renewed"
              description: &agent "Check the SPIRE server, and the agent on that machine. Without an SVID, a node cannot serve or replicate, and a Keeper cannot return its shard."
          - exp_labels: {severity: critical, job: spike-keepers, instance: k}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
              summary: "The SVID of k expires in less than five minutes and has not been renewed"
              description: *agent
  - name: a short-lived SVID alerts in the last quarter of its lifetime
    interval: 1m
    input_series:
      - {series: 'spike_svid_expiry_seconds{instance="overdue"}', values: '3420x5'}
      - {series: 'spike_svid_lifetime_seconds{instance="overdue"}', values: '14400x5'}
      - {series: 'spike_svid_expiry_seconds{instance="one-third-left"}', values: '4920x5'}
      - {series: 'spike_svid_lifetime_seconds{instance="one-third-left"}', values: '14400x5'}
      - {series: 'spike_svid_expiry_seconds{instance="one-year"}', values: '5184000x5'}
      - {series: 'spike_svid_lifetime_seconds{instance="one-year"}', values: '31536000x5'}
    alert_rule_test:
      - eval_time: 2m
        alertname: SpikeSvidRenewalOverdue
        exp_alerts:
          - exp_labels: {severity: critical, instance: overdue}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
              summary: "The SVID of overdue has not been renewed, and expires in 55m 0s"
              description: "Check the SPIRE server and agent, or whatever renews the files. If all servers report this, the whole cluster stops when their SVIDs expire."
  - name: a one-year SVID alerts 30 days ahead, and short-lived or regularly renewed ones do not
    interval: 1m
    input_series:
      - {series: 'spike_svid_expiry_seconds{instance="29-days-left"}', values: '2506260x20'}
      - {series: 'spike_svid_lifetime_seconds{instance="29-days-left"}', values: '31536000x20'}
      - {series: 'spike_svid_expiry_seconds{instance="31-days-left"}', values: '2679060x20'}
      - {series: 'spike_svid_lifetime_seconds{instance="31-days-left"}', values: '31536000x20'}
      - {series: 'spike_svid_expiry_seconds{instance="one-hour"}', values: '800x20'}
      - {series: 'spike_svid_lifetime_seconds{instance="one-hour"}', values: '3600x20'}
      - {series: 'spike_svid_expiry_seconds{instance="20-of-60-days-left"}', values: '1728660x20'}
      - {series: 'spike_svid_lifetime_seconds{instance="20-of-60-days-left"}', values: '5184000x20'}
    alert_rule_test:
      - eval_time: 11m
        alertname: SpikeSvidExpiresSoon
        exp_alerts:
          - exp_labels: {severity: warning, instance: 29-days-left}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
              summary: "The SVID of 29-days-left expires in 29d 0h 0m 0s"
              description: "Renew it. With the Helm chart's self-signed identities, restart the pods one at a time; after expiry, the cluster needs its recovery shards."
  - name: an indispensable zone alerts, whichever node is the leader
    interval: 1m
    input_series:
      - {series: 'spike_zone_indispensable{instance="a"}', values: '1x7 0x20'}
      - {series: 'spike_zone_indispensable{instance="b"}', values: '0x7 1x20'}
    alert_rule_test:
      - {eval_time: 5m, alertname: SpikeZoneIndispensable}
      - eval_time: 12m
        alertname: SpikeZoneIndispensable
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#node-alerts"
              summary: "The cluster cannot survive the loss of one zone, which holds too many nodes or Keepers"
              description: "The leader's row in 'spike status' shows the zone and the impact of losing it."
  - name: a two-day-old backup alerts
    interval: 5m
    input_series:
      - {series: 'spike_backup_proven_time_seconds{instance="a"}', values: '0x640'}
      - {series: 'spike_backup_proven_time_seconds{instance="b"}', values: '3600x640'}
    alert_rule_test:
      - {eval_time: 48h, alertname: SpikeBackupOld}
      - eval_time: 52h
        alertname: SpikeBackupOld
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#backup-alerts"
              summary: "No backup from the last two days has been verified by a test restore"
              description: "The Backup line of 'spike status' shows the error from the backup target or from verification."
  - name: a tenant near its limit alerts, and one without limits does not
    interval: 1m
    input_series:
      - {series: 'spike_tenant_limit_used_ratio{instance="a", tenant="acme"}', values: '0.95x20'}
      - {series: 'spike_tenant_limit_used_ratio{instance="a", tenant="free"}', values: '0x20'}
    alert_rule_test:
      - eval_time: 11m
        alertname: SpikeTenantNearlyFull
        exp_alerts:
          - exp_labels: {severity: warning, tenant: acme}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#secret-and-access-alerts"
              summary: "Tenant acme has used 95% of its byte, secret, version or policy limit"
              description: "Writes that exceed a limit are rejected. Run 'spike tenant usage' to see which limit, and 'spike tenant update' to change it."
  - name: secrets alert in the week before their expiration date, and after it
    interval: 1m
    input_series:
      - {series: 'spike_secret_next_expiration_time_seconds{instance="a", tenant="acme"}', values: '173460x20'}
      - {series: 'spike_secret_next_expiration_time_seconds{instance="a", tenant="later"}', values: '864000x20'}
      - {series: 'spike_secrets_expired{instance="a", tenant="acme"}', values: '2x20'}
      - {series: 'spike_secrets_expired{instance="a", tenant="later"}', values: '0x20'}
    alert_rule_test:
      - eval_time: 11m
        alertname: SpikeSecretExpiresSoon
        exp_alerts:
          - exp_labels: {severity: warning, tenant: acme}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#secret-and-access-alerts"
              summary: "A secret of tenant acme expires in 2d 0h 0m 0s"
              description: "Run 'spike secret list --expires-within 7d' to find it. Rotate it and set a new expiration date."
      - eval_time: 11m
        alertname: SpikeSecretExpired
        exp_alerts:
          - exp_labels: {severity: warning, tenant: acme}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#secret-and-access-alerts"
              summary: "Tenant acme has 2 expired secrets"
              description: "Reads of them are rejected. Run 'spike secret list --expires-within 7d' to find them, then renew or delete them."
  - name: debt and open incidents alert across a change of leader
    interval: 5m
    input_series:
      - {series: 'spike_rotation_debt_secrets{instance="a", tenant="acme"}', values: '3x5 stale'}
      - {series: 'spike_rotation_debt_secrets{instance="b", tenant="acme"}', values: '_x7 3x20'}
      - {series: 'spike_rotation_debt_secrets{instance="b", tenant="quick"}', values: '1x5 0x20'}
      - {series: 'spike_incidents_open{instance="a", tenant="acme"}', values: '1x5 stale'}
      - {series: 'spike_incidents_open{instance="b", tenant="acme"}', values: '_x7 1x300'}
      - {series: 'spike_incidents_open{instance="b", tenant="quick"}', values: '1x100 0x200'}
    alert_rule_test:
      - eval_time: 65m
        alertname: SpikeRotationDebt
        exp_alerts:
          - exp_labels: {severity: warning, tenant: acme}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#secret-and-access-alerts"
              summary: "Tenant acme has 3 secrets that someone knows who should not"
              description: "Run 'spike audit rotation-debt' to list them, and replace them."
      - eval_time: 24h5m
        alertname: SpikeIncidentOpen
        exp_alerts:
          - exp_labels: {severity: warning, tenant: acme}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#secret-and-access-alerts"
              summary: "Tenant acme has had open incidents for a day"
              description: "Run 'spike incident list', and 'spike incident get' for what is left to do."
  - name: a healthy cluster does not hide the outage of another
    interval: 30s
    input_series:
      - {series: 'up{job="spike", namespace="good", instance="a"}', values: '1x40'}
      - {series: 'spike_serving{namespace="good", instance="a"}', values: '1x40'}
      - {series: 'spike_raft_role{namespace="good", instance="a", spike_raft_role="leader"}', values: '1x40'}
      - {series: 'spike_raft_committed_index{namespace="good", instance="a"}', values: '900000x40'}
      - {series: 'spike_backup_proven_time_seconds{namespace="good", instance="a"}', values: '0x40'}
      - {series: 'up{job="spike", namespace="bad", instance="b"}', values: '1x40'}
      - {series: 'spike_serving{namespace="bad", instance="b"}', values: '0x40'}
      - {series: 'spike_raft_committed_index{namespace="bad", instance="b"}', values: '5x40'}
      - {series: 'spike_raft_applied_index{namespace="bad", instance="b"}', values: '5x40'}
      - {series: 'spike_backup_proven_time_seconds{namespace="bad", instance="b"}', values: '-200000x40'}
    alert_rule_test:
      - {eval_time: 15m, alertname: SpikeFollowerBehind}
      - eval_time: 15m
        alertname: SpikeNoLeader
        exp_alerts:
          - exp_labels: {severity: critical, namespace: bad}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#no-leader"
              summary: "The cluster has no leader: writes fail, and reads work only with --consistency local"
              description: "A majority of the nodes are down or cannot reach each other. Run 'spike status' against any node to see which."
      - eval_time: 15m
        alertname: SpikeMajorityAtRisk
        exp_alerts:
          - exp_labels: {severity: critical, namespace: bad}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#read-the-status"
              summary: "Serving nodes: 0; quorum is lost, or will be if one more node fails"
      - eval_time: 15m
        alertname: SpikeBackupOld
        exp_alerts:
          - exp_labels: {severity: warning, namespace: bad}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#backup-alerts"
              summary: "No backup from the last two days has been verified by a test restore"
              description: "The Backup line of 'spike status' shows the error from the backup target or from verification."
  - name: a clock alert names the Nexus node, not the Kubernetes node
    interval: 30s
    input_series:
      - {series: 'spike_clock_offset_seconds{instance="a", node="worker-7", exported_node="nexus-2"}', values: '2x20'}
    alert_rule_test:
      - eval_time: 8m
        alertname: SpikeClockOff
        exp_alerts:
          - exp_labels: {severity: warning, node: nexus-2}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#node-alerts"
              summary: "The clock of nexus-2 is 2s off; check its NTP synchronization"
  - name: missing recovery shards alert until they are exported
    interval: 1m
    input_series:
      - {series: 'spike_recovery_shards_exported{instance="a"}', values: '0x20 1x10'}
    alert_rule_test:
      - eval_time: 18m
        alertname: SpikeNoRecoveryShards
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
              summary: "No valid recovery shards have been exported: a total outage would lose all data, and backups cannot be restored"
              description: "Run 'spike operator shards export' and store the shards offline."
      - {eval_time: 25m, alertname: SpikeNoRecoveryShards}
  - name: growth towards a size limit does not alert
    interval: 1m
    input_series:
      - {series: 'spike_disk_free_bytes{instance="limited"}', values: '9000-5x30'}
      - {series: 'spike_audit_size_limit_bytes{instance="limited"}', values: '1500x30'}
      - {series: 'spike_disk_free_bytes{instance="a"}', values: '9000-5x30'}
      - {series: 'spike_audit_size_limit_bytes{instance="a"}', values: '0x30'}
    alert_rule_test:
      - eval_time: 20m
        alertname: SpikeDiskFillsUp
        exp_alerts:
          - exp_labels: {severity: warning, instance: a}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#full-disk"
              summary: "The disk of a is nearly full, or will be within four days"
              description: "Add disk space, or follow the runbook to find what fills it."
  - name: refused writes alert before reads are refused
    interval: 1m
    input_series:
      - {series: 'spike_disk_refusing_writes{instance="a", tenants="fastest_growing"}', values: '1x10'}
      - {series: 'spike_disk_refusing_writes{instance="a", tenants="all"}', values: '0x10'}
    alert_rule_test:
      - eval_time: 6m
        alertname: SpikeDiskRefusesWrites
        exp_alerts:
          - exp_labels: {severity: critical, tenants: fastest_growing}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#full-disk"
              summary: "The disks are filling up, and the writes of these tenants are refused: fastest_growing"
              description: "Add disk space, or follow the runbook to find what fills it."
  - name: the disk reserve and storage problems alert
    interval: 1m
    input_series:
      - {series: 'spike_disk_refusing_requests{instance="a"}', values: '1x30'}
      - {series: 'spike_audit_storage_problem{instance="a", problem="limit_not_met"}', values: '1x30'}
      - {series: 'spike_audit_storage_problem{instance="a", problem="short_history"}', values: '0x30'}
    alert_rule_test:
      - eval_time: 2m
        alertname: SpikeDiskReserveReached
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#full-disk"
              summary: "Reads and writes are refused because the disks are nearly full"
              description: "Add disk space, or follow the runbook to find what fills it."
      - eval_time: 20m
        alertname: SpikeAuditStorage
        exp_alerts:
          - exp_labels: {severity: warning, problem: limit_not_met}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#full-disk"
              summary: "The audit log's size limit or archive has a problem: limit_not_met"
              description: "'spike status' shows the cause. Change the limit with 'spike audit storage set', or check SPIKE_NEXUS_AUDIT_ARCHIVE."
  - name: rejected logins alert when they continue, but not after one burst
    interval: 1m
    input_series:
      - {series: 'spike_request_duration_seconds_count{instance="a", operation="login", outcome="denied"}', values: '0 20x39 20+1x40'}
    alert_rule_test:
      - {eval_time: 22m, alertname: SpikeLoginsRejected}
      - eval_time: 75m
        alertname: SpikeLoginsRejected
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#secret-and-access-alerts"
              summary: "Logins are being rejected"
              description: "Run 'spike audit query --operation login --outcome denied --since 1h' for the issuer and the reason. Static keys fail when the provider rotates its own."
  - name: a held Secret alerts across a change of leader, but a takeover does not
    interval: 1m
    input_series:
      - {series: 'spike_sync_failing_secrets{instance="a", namespace="web", reason="SourceOlder"}', values: '2x5 stale'}
      - {series: 'spike_sync_failing_secrets{instance="b", namespace="web", reason="SourceOlder"}', values: '_x6 2x10'}
      - {series: 'spike_sync_failing_secrets{instance="b", namespace="web", reason="NameConflict"}', values: '_x6 1 1 0x10'}
    alert_rule_test:
      - eval_time: 12m
        alertname: SpikeSyncFailing
        exp_alerts:
          - exp_labels: {severity: warning, namespace: web, reason: SourceOlder}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#secret-and-access-alerts"
              summary: "2 Kubernetes Secrets are not being updated: SourceOlder"
              description: "See the Events in their namespace, and the sync controller's log."
  - name: the alerts of continuous backup end with their cause
    interval: 1m
    input_series:
      - {series: 'spike_backup_unsafe_age_seconds{instance="a"}', values: '61x14 2x5'}
      - {series: 'spike_backup_unsafe_key_in_use{instance="a"}', values: '1x14 0x5'}
      - {series: 'spike_backup_warnings{instance="a"}', values: '1x14 0x5'}
      - {series: 'spike_backup_successor{instance="a"}', values: '1x14 0x5'}
      - {series: 'spike_cluster_frozen{instance="a"}', values: '1x14 0x5'}
    alert_rule_test:
      - eval_time: 12m
        alertname: SpikeBackupBehind
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#backup-alerts"
              summary: "Changes are not reaching the backup target, and would be lost with the site"
              description: "The Safe line of 'spike status' shows the cause."
      - {eval_time: 18m, alertname: SpikeBackupBehind}
      - eval_time: 12m
        alertname: SpikeKeyNotBackedUp
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#backup-alerts"
              summary: "A key or database password is in use that a restore would lose"
              description: "Fix the cause in the Safe line of 'spike status', or run 'spike operator backup save'."
      - {eval_time: 18m, alertname: SpikeKeyNotBackedUp}
      - eval_time: 12m
        alertname: SpikeBackupWarning
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#backup-alerts"
              summary: "A test restore of increments failed, or old backups could not be removed"
              description: "See the log of the node that took the last backup."
      - {eval_time: 18m, alertname: SpikeBackupWarning}
      - eval_time: 12m
        alertname: SpikeClusterReplaced
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#backup-alerts"
              summary: "A cluster that was restored later is using the backup target, and this one is still running"
              description: "Keep clients away from the one that should not run, and stop it."
      - {eval_time: 18m, alertname: SpikeClusterReplaced}
      - eval_time: 12m
        alertname: SpikeClusterFrozen
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#backup-alerts"
              summary: "A planned move has stopped writes"
              description: "Finish the move and stop this cluster, or run 'spike operator move cancel'."
      - {eval_time: 18m, alertname: SpikeClusterFrozen}
  - name: a restored copy and a rehearsal run beside the original
    interval: 1m
    input_series:
      - {series: 'spike_backup_missing{instance="a"}', values: '2x14 0x5'}
      - {series: 'spike_backup_concurrent_histories{instance="a"}', values: '1x14 0x5'}
      - {series: 'spike_rotator_rules{instance="b", state="waiting"}', values: '3x14 0x5'}
      - {series: 'spike_sync_failing_secrets{instance="c", reason="Rehearsal"}', values: '4x20'}
    alert_rule_test:
      - {eval_time: 12m, alertname: SpikeSyncFailing}
      - eval_time: 12m
        alertname: SpikeBackupMissing
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#backup-alerts"
              summary: "Verified backups have disappeared from the backup target"
              description: "See the Backup line of 'spike status', and find out what else deletes files there."
      - {eval_time: 18m, alertname: SpikeBackupMissing}
      - eval_time: 12m
        alertname: SpikeBackupTargetShared
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#backup-alerts"
              summary: "Another copy of this cluster has written to the backup target"
              description: "Stop the copy that should not run, then run 'spike operator backup delete' for its history."
      - {eval_time: 18m, alertname: SpikeBackupTargetShared}
      - eval_time: 12m
        alertname: SpikeRotationWaiting
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#failed-rotation"
              summary: "Rotation rules have been waiting since a restore"
              description: "Once the original cluster has stopped, run 'spike secret rotate' for each, or 'spike secret rotation resume'."
      - {eval_time: 18m, alertname: SpikeRotationWaiting}
  - name: rotations fail, and then the controller stops
    interval: 1m
    input_series:
      - {series: 'spike_rotator_rules{instance="a", state="failed"}', values: '1x14 stale'}
      - {series: 'spike_rotator_rules{instance="a", state="ok"}', values: '5x14 stale'}
      - {series: 'up{instance="a", job="spike-rotator"}', values: '1x14 0x15'}
    alert_rule_test:
      - eval_time: 12m
        alertname: SpikeRotationFailing
        exp_alerts:
          - exp_labels: {severity: warning, state: failed}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#failed-rotation"
              summary: "Rotation rules in the state failed: 1"
              description: "Run 'spike secret rotation list' for the paths and causes."
      - {eval_time: 12m, alertname: SpikeRotatorDown, exp_alerts: []}
      - eval_time: 28m
        alertname: SpikeRotatorDown
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#failed-rotation"
              summary: "No rotation controller is working"
              description: "See the controller's log. No secret is rotated until it can list the rules."
  - name: a problem that all nodes report fires once, unless it is accepted
    interval: 1m
    input_series:
      - {series: 'spike_problem{instance="a", code="no-backup", severity="critical", accepted="false"}', values: '1x62'}
      - {series: 'spike_problem{instance="b", code="no-backup", severity="critical", accepted="false"}', values: '1x62'}
      - {series: 'spike_problem{instance="a", code="sealed", severity="outage", accepted="false"}', values: '0x62'}
      - {series: 'spike_problem{instance="a", code="no-redundancy", severity="warning", accepted="true"}', values: '1x62'}
    alert_rule_test:
      - {eval_time: 59m, alertname: SpikeProblem}
      - eval_time: 61m
        alertname: SpikeProblem
        exp_alerts:
          - exp_labels: {severity: warning, code: no-backup}
            exp_annotations:
              runbook_url: "docs/operations/outage.md#problems"
              summary: "The cluster has had the problem no-backup for an hour"
              description: "Run 'spike status' for the consequence and the next command."
  - name: full disks are not reported as a lost quorum
    interval: 1m
    input_series:
      - {series: 'up{job="spike", instance="a"}', values: '1x5'}
      - {series: 'up{job="spike", instance="b"}', values: '1x5'}
      - {series: 'up{job="spike", instance="c"}', values: '1x5'}
      - {series: 'spike_serving{instance="a"}', values: '0x5'}
      - {series: 'spike_disk_refusing_requests{instance="a"}', values: '1x5'}
    alert_rule_test:
      - {eval_time: 4m, alertname: SpikeMajorityAtRisk}
