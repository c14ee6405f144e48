# Prometheus alert rules; see docs/operations/monitoring.md for how to load them. Scrape the nodes' plain HTTP ports as job "spike" and the
# Keepers as a different job, because the rules treat that job's targets as nodes.
# Rules aggregate by the target labels "cluster" and "namespace", so that a healthy cluster does not hide another's outage.
groups:
  - name: spike
    rules:
      - alert: SpikeNodeDown
        expr: up{job="spike"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#node-down"
          summary: "{{ $labels.instance }} is down"
          description: "The cluster stays available while it has a quorum. Check the process and its log."
      - alert: SpikeNoLeader
        expr: >-
          count by (cluster, namespace) (up{job="spike"}) unless count by (cluster, namespace) (spike_raft_role{spike_raft_role="leader"} == 1)
          or sum(absent(up{job="spike"}))
        for: 30s
        labels: {severity: critical}
        annotations:
          runbook_url: "docs/operations/outage.md#no-leader"
          summary: "The cluster has no leader: writes fail, and reads work only with --consistency local"
          description: "A majority of the nodes are down or cannot reach each other. Run 'spike status' against any node to see which."
      - alert: SpikeNodeNotServing
        expr: spike_serving == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#read-the-status"
          summary: "{{ $labels.instance }} is running but not serving requests"
          description: "The node is sealed, fenced, stalled, out of disk space or without a leader. Run 'spike status' for the reason."
      - alert: SpikeMajorityAtRisk
        # The cluster size is the number of voters, because a pending pod is not a target. Targets count only if no serving node reports it.
        # Full disks stop all nodes from serving without ending the quorum, and have their own alert.
        expr: >-
          (count by (cluster, namespace) (spike_serving == 1) or 0 * count by (cluster, namespace) (up{job="spike"}))
          <= floor((max by (cluster, namespace) (spike_raft_voters and spike_serving == 1) or count by (cluster, namespace) (up{job="spike"})) / 2) + 1
          < (max by (cluster, namespace) (spike_raft_voters and spike_serving == 1) or count by (cluster, namespace) (up{job="spike"}))
          unless on (cluster, namespace) spike_disk_refusing_requests == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          runbook_url: "docs/operations/outage.md#read-the-status"
          summary: "Serving nodes: {{ $value }}; quorum is lost, or will be if one more node fails"
      - alert: SpikeKeeperWithoutShard
        # Only the leader polls the Keepers; followers report the state from when they last unsealed.
        expr: max by (cluster, namespace, keeper, address) (spike_keeper_state{spike_keeper_state="holds-shard"} and on (cluster, namespace, instance) spike_raft_role{spike_raft_role="leader"} == 1) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
          summary: "Keeper {{ $labels.keeper }} at {{ $labels.address }} holds no shard"
          description: "Nodes can unseal automatically while enough Keepers remain. When the Keeper is back, the leader restores its shard within seconds."
      - alert: SpikeKeeperShardNotSaved
        expr: max by (cluster, namespace, keeper, address) (spike_keeper_storage{spike_keeper_storage=~"failed|unreadable|pending|key-changed"} and on (cluster, namespace, instance) spike_raft_role{spike_raft_role="leader"} == 1) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
          summary: "Keeper {{ $labels.keeper }} at {{ $labels.address }} cannot save its shard"
          description: "After a full restart, the cluster may need recovery shards. 'spike status' shows the sealer's error."
      - alert: SpikeWrongShard
        expr: increase(spike_keeper_wrong_shards_total[1h]) > 0
        labels: {severity: critical}
        annotations:
          runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
          summary: "Keeper {{ $labels.keeper }} at {{ $labels.address }} returned a wrong shard"
          description: "The shard was replaced immediately. Investigate that machine: it may have been tampered with."
      - alert: SpikeServerCertificateExpiresSoon
        # cert-manager and certbot renew a certificate when a third of its lifetime is left.
        expr: spike_server_certificate_expiry_seconds - time() < clamp_max(spike_server_certificate_lifetime_seconds / 6, 14 * 86400)
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
          summary: "The server certificate of {{ $labels.instance }} is about to expire, or has expired"
          description: "Check what renews it. Browsers and clients that use its host name cannot connect once it has expired."
      - alert: SpikeServerCertificateNotReloaded
        expr: spike_server_certificate_reload_failed == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
          summary: "{{ $labels.instance }} cannot load its renewed server certificate"
          description: "The node keeps using the old one, but could not restart. 'spike status' shows the cause."
      - alert: SpikeIdentityEnds
        expr: spike_svid_expiry_seconds - time() < 300
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
          summary: "The SVID of {{ $labels.instance }} expires in less than five minutes and has not been renewed"
          description: "Check the SPIRE server, and the agent on that machine. Without an SVID, a node cannot serve or replicate, and a Keeper cannot return its shard."
      - alert: SpikeSvidRenewalOverdue
        # SpikeSvidExpiresSoon covers longer lifetimes.
        expr: >-
          spike_svid_expiry_seconds - time() < spike_svid_lifetime_seconds / 4
          and spike_svid_lifetime_seconds <= 7 * 86400
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
          summary: "The SVID of {{ $labels.instance }} has not been renewed, and expires in {{ $value | humanizeDuration }}"
          description: "Check the SPIRE server and agent, or whatever renews the files. If all servers report this, the whole cluster stops when their SVIDs expire."
      - alert: SpikeSvidExpiresSoon
        # SPIRE and cert-manager renew an SVID before the last quarter of its lifetime.
        expr: >-
          spike_svid_expiry_seconds - time() < 30 * 86400 < spike_svid_lifetime_seconds / 4
          and spike_svid_lifetime_seconds > 7 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
          summary: "The SVID of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "Renew it. With the Helm chart's self-signed identities, restart the pods one at a time; after expiry, the cluster needs its recovery shards."
      - alert: SpikeNoRecoveryShards
        expr: max by (cluster, namespace) (spike_recovery_shards_exported) == 0
        for: 15m
        labels: {severity: critical}
        annotations:
          runbook_url: "docs/operations/outage.md#key-and-certificate-alerts"
          summary: "No valid recovery shards have been exported: a total outage would lose all data, and backups cannot be restored"
          description: "Run 'spike operator shards export' and store the shards offline."
      - alert: SpikeUpgradeNotFinalized
        expr: max by (cluster, namespace) (spike_feature_level_supported) > max by (cluster, namespace) (spike_feature_level)
        for: 3d
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#node-alerts"
          summary: "An upgrade has not been finalized for three days, so some features and security fixes are off"
          description: "Run 'spike operator upgrade status'. Finalize the upgrade, or roll it back."
      - alert: SpikeZoneIndispensable
        expr: max by (cluster, namespace) (spike_zone_indispensable) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#node-alerts"
          summary: "The cluster cannot survive the loss of one zone, which holds too many nodes or Keepers"
          description: "The leader's row in 'spike status' shows the zone and the impact of losing it."
      - alert: SpikeDiskFillsUp
        # With a size limit growth is not linear, and only the node's own forecast is right.
        expr: >-
          spike_disk_free_bytes / spike_disk_size_bytes < 0.15
          or spike_disk_free_bytes < 2 * spike_disk_reserve_bytes
          or spike_disk_remaining_seconds < 4 * 86400
          or (predict_linear(spike_disk_free_bytes[6h], 4 * 86400) < 0 unless spike_audit_size_limit_bytes > 0)
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#full-disk"
          summary: "The disk of {{ $labels.instance }} is nearly full, or will be within four days"
          description: "Add disk space, or follow the runbook to find what fills it."
      - alert: SpikeDiskRefusesWrites
        expr: max by (cluster, namespace, tenants) (spike_disk_refusing_writes) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          runbook_url: "docs/operations/outage.md#full-disk"
          summary: "The disks are filling up, and the writes of these tenants are refused: {{ $labels.tenants }}"
          description: "Add disk space, or follow the runbook to find what fills it."
      - alert: SpikeDiskReserveReached
        expr: max by (cluster, namespace) (spike_disk_refusing_requests) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: "docs/operations/outage.md#full-disk"
          summary: "Reads and writes are refused because the disks are nearly full"
          description: "Add disk space, or follow the runbook to find what fills it."
      - alert: SpikeAuditStorage
        expr: max by (cluster, namespace, problem) (spike_audit_storage_problem) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#full-disk"
          summary: "The audit log's size limit or archive has a problem: {{ $labels.problem }}"
          description: "'spike status' shows the cause. Change the limit with 'spike audit storage set', or check SPIKE_NEXUS_AUDIT_ARCHIVE."
      - alert: SpikeWritesSlowed
        expr: spike_store_writes_slowed == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#node-alerts"
          summary: "Writes on {{ $labels.instance }} are throttled because its disk cannot keep up"
      - alert: SpikeFollowerBehind
        expr: max by (cluster, namespace) (spike_raft_committed_index) - on (cluster, namespace) group_right () spike_raft_applied_index > 100000
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#node-alerts"
          summary: "{{ $labels.instance }} is {{ $value | humanize }} entries behind and is not catching up"
      - alert: SpikeClockOff
        # Where targets have a "node" label, as in Kubernetes, Prometheus renames ours to "exported_node".
        expr: max by (cluster, namespace, node) (label_replace(abs(spike_clock_offset_seconds), "node", "$1", "exported_node", "(.+)")) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#node-alerts"
          summary: "The clock of {{ $labels.node }} is {{ $value | humanizeDuration }} off; check its NTP synchronization"
      - alert: SpikeRecordsNotInTheLog
        expr: spike_journal_lag_seconds > 60
        for: 1m
        labels: {severity: critical}
        annotations:
          runbook_url: "docs/operations/outage.md#node-alerts"
          summary: "Access records on {{ $labels.instance }} have not been committed to the log for over a minute"
          description: "The records are safe on the node's disk. When the backlog reaches 1 GiB, the node rejects audited requests."
      - alert: SpikeEntriesLeftOut
        expr: spike_entries_left_out > 0
        labels: {severity: critical}
        annotations:
          runbook_url: "docs/operations/outage.md#node-alerts"
          summary: "{{ $labels.instance }} is skipping {{ $value }} entries that it cannot decrypt"
          description: "A faulty node wrote these entries. The reporting node's operational log lists each one."
      - alert: SpikeAuditStreamDropped
        expr: increase(spike_audit_stream_dropped_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#node-alerts"
          summary: "{{ $labels.instance }} is dropping audit stream records because the consumer is too slow"
      - alert: SpikeAnswersSlow
        expr: histogram_quantile(0.99, sum by (cluster, namespace, le, instance) (rate(spike_request_duration_seconds_bucket{outcome="ok"}[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#node-alerts"
          summary: "The p99 request latency of {{ $labels.instance }} is above 500 ms"
      - alert: SpikeRequestsFail
        expr: sum by (cluster, namespace, instance) (rate(spike_request_duration_seconds_count{outcome=~"failed|unavailable"}[5m])) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#node-alerts"
          summary: "{{ $labels.instance }} is failing {{ $value | humanize }} requests per second with status 500 or 503"
      - alert: SpikeHeapFull
        expr: sum by (cluster, namespace, instance) (jvm_memory_used_bytes{area="heap"}) / sum by (cluster, namespace, instance) (jvm_memory_max_bytes{area="heap"}) > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#node-alerts"
          summary: "The heap of {{ $labels.instance }} is nearly full; it must be large enough for the paths of all secrets"
      - alert: SpikeTenantNearlyFull
        expr: max by (cluster, namespace, tenant) (spike_tenant_limit_used_ratio) > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#secret-and-access-alerts"
          summary: "Tenant {{ $labels.tenant }} has used {{ $value | humanizePercentage }} of its byte, secret, version or policy limit"
          description: "Writes that exceed a limit are rejected. Run 'spike tenant usage' to see which limit, and 'spike tenant update' to change it."
      - alert: SpikeSecretExpiresSoon
        expr: min by (cluster, namespace, tenant) (spike_secret_next_expiration_time_seconds) - time() < 7 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#secret-and-access-alerts"
          summary: "A secret of tenant {{ $labels.tenant }} expires in {{ $value | humanizeDuration }}"
          description: "Run 'spike secret list --expires-within 7d' to find it. Rotate it and set a new expiration date."
      - alert: SpikeSecretExpired
        expr: max by (cluster, namespace, tenant) (spike_secrets_expired) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#secret-and-access-alerts"
          summary: "Tenant {{ $labels.tenant }} has {{ $value }} expired secrets"
          description: "Reads of them are rejected. Run 'spike secret list --expires-within 7d' to find them, then renew or delete them."
      - alert: SpikeRotationDebt
        # A new leader reports nothing until its first scan, which must not restart the wait.
        expr: max by (cluster, namespace, tenant) (max_over_time(spike_rotation_debt_secrets[15m])) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#secret-and-access-alerts"
          summary: "Tenant {{ $labels.tenant }} has {{ $value }} secrets that someone knows who should not"
          description: "Run 'spike audit rotation-debt' to list them, and replace them."
      - alert: SpikeIncidentOpen
        expr: max by (cluster, namespace, tenant) (max_over_time(spike_incidents_open[15m])) > 0
        for: 24h
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#secret-and-access-alerts"
          summary: "Tenant {{ $labels.tenant }} has had open incidents for a day"
          description: "Run 'spike incident list', and 'spike incident get' for what is left to do."
      - alert: SpikeBackupOld
        expr: time() - max by (cluster, namespace) (spike_backup_proven_time_seconds) > 2 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#backup-alerts"
          summary: "No backup from the last two days has been verified by a test restore"
          description: "The Backup line of 'spike status' shows the error from the backup target or from verification."
      - alert: SpikeBackupMissing
        expr: max by (cluster, namespace) (spike_backup_missing) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#backup-alerts"
          summary: "Verified backups have disappeared from the backup target"
          description: "See the Backup line of 'spike status', and find out what else deletes files there."
      - alert: SpikeBackupTargetShared
        expr: max by (cluster, namespace) (spike_backup_concurrent_histories) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#backup-alerts"
          summary: "Another copy of this cluster has written to the backup target"
          description: "Stop the copy that should not run, then run 'spike operator backup delete' for its history."
      - alert: SpikeBackupBehind
        expr: max by (cluster, namespace) (spike_backup_unsafe_age_seconds) > 60
        for: 5m
        labels: {severity: critical}
        annotations:
          runbook_url: "docs/operations/outage.md#backup-alerts"
          summary: "Changes are not reaching the backup target, and would be lost with the site"
          description: "The Safe line of 'spike status' shows the cause."
      - alert: SpikeKeyNotBackedUp
        expr: max by (cluster, namespace) (spike_backup_unsafe_key_in_use) > 0
        labels: {severity: critical}
        annotations:
          runbook_url: "docs/operations/outage.md#backup-alerts"
          summary: "A key or database password is in use that a restore would lose"
          description: "Fix the cause in the Safe line of 'spike status', or run 'spike operator backup save'."
      - alert: SpikeBackupWarning
        expr: max by (cluster, namespace) (spike_backup_warnings) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#backup-alerts"
          summary: "A test restore of increments failed, or old backups could not be removed"
          description: "See the log of the node that took the last backup."
      - alert: SpikeClusterReplaced
        expr: max by (cluster, namespace) (spike_backup_successor) > 0
        labels: {severity: critical}
        annotations:
          runbook_url: "docs/operations/outage.md#backup-alerts"
          summary: "A cluster that was restored later is using the backup target, and this one is still running"
          description: "Keep clients away from the one that should not run, and stop it."
      - alert: SpikeClusterFrozen
        expr: max by (cluster, namespace) (spike_cluster_frozen) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#backup-alerts"
          summary: "A planned move has stopped writes"
          description: "Finish the move and stop this cluster, or run 'spike operator move cancel'."
      - alert: SpikeLoginsRejected
        expr: sum by (cluster, namespace) (increase(spike_request_duration_seconds_count{operation="login", outcome="denied"}[15m])) > 5
        for: 20m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#secret-and-access-alerts"
          summary: "Logins are being rejected"
          description: "Run 'spike audit query --operation login --outcome denied --since 1h' for the issuer and the reason. Static keys fail when the provider rotates its own."
      - alert: SpikeSyncFailing
        expr: max without (instance, pod) (spike_sync_failing_secrets{reason!="Rehearsal"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#secret-and-access-alerts"
          summary: "{{ $value }} Kubernetes Secrets are not being updated: {{ $labels.reason }}"
          description: "See the Events in their namespace, and the sync controller's log."
      - alert: SpikeRotationFailing
        expr: max without (instance, pod) (spike_rotator_rules{state=~"failed|overdue"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#failed-rotation"
          summary: "Rotation rules in the state {{ $labels.state }}: {{ $value }}"
          description: "Run 'spike secret rotation list' for the paths and causes."
      - alert: SpikeRotationWaiting
        expr: max by (cluster, namespace) (spike_rotator_rules{state="waiting"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#failed-rotation"
          summary: "Rotation rules have been waiting since a restore"
          description: "Once the original cluster has stopped, run 'spike secret rotate' for each, or 'spike secret rotation resume'."
      - alert: SpikeRotatorDown
        expr: max by (cluster, namespace) (up{job="spike-rotator"}) == 0 or time() - max by (cluster, namespace) (spike_rotator_last_listing_timestamp_seconds) > 900
        for: 10m
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#failed-rotation"
          summary: "No rotation controller is working"
          description: "See the controller's log. No secret is rotated until it can list the rules."
      - alert: SpikeProblem
        # Covers the problems without a rule of their own, such as a missing backup. The other rules fire sooner.
        expr: max by (cluster, namespace, code) (spike_problem{accepted="false"}) == 1
        for: 1h
        labels: {severity: warning}
        annotations:
          runbook_url: "docs/operations/outage.md#problems"
          summary: "The cluster has had the problem {{ $labels.code }} for an hour"
          description: "Run 'spike status' for the consequence and the next command."
