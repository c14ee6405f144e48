# Alert rules for Prometheus; docs/monitoring.md says how to load them. They take the nodes' plain ports to be scraped as job "spike", and
# those of Keepers as another one, since the job is counted to know how many nodes there are.
# Rules aggregate by the target labels "cluster" and "namespace", so that a healthy cluster does not hide another's outage.
groups:
  - name: spike
    rules:
      - alert: SpikeNodeDown
        expr: up{job="spike"} == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer"
          description: "The others go on while a majority is left. Look at the process and its log."
      - alert: SpikeNoLeader
        expr: >-
          count by (cluster, namespace) (up{job="spike"}) unless count by (cluster, namespace) (spike_raft_role{spike_raft_role="leader"} == 1)
          or sum(absent(up{job="spike"}))
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "no node leads: nothing can be written, nor read but with --consistency local"
          description: "A majority of nodes is down or cannot reach each other. 'spike status' on any node says which."
      - alert: SpikeNodeNotServing
        expr: spike_serving == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} runs and serves nothing"
          description: "It is sealed, was fenced, or knows no leader; 'spike status' says why."
      - alert: SpikeMajorityAtRisk
        expr: >-
          (count by (cluster, namespace) (spike_serving == 1) or 0 * count by (cluster, namespace) (up{job="spike"}))
          <= floor(count by (cluster, namespace) (up{job="spike"}) / 2) + 1
          < count by (cluster, namespace) (up{job="spike"})
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "nodes that serve: {{ $value }}; with one fewer, writes and reads end, if they have not already"
      - alert: SpikeKeeperWithoutShard
        # The leader asks the Keepers again and again; the others tell what they saw when they last unsealed.
        expr: max by (cluster, namespace, keeper, address) (spike_keeper_state{spike_keeper_state="holds-shard"} and on (cluster, namespace, instance) spike_raft_role{spike_raft_role="leader"} == 1) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Keeper {{ $labels.keeper }} at {{ $labels.address }} holds no shard"
          description: "Nodes unseal themselves while enough Keepers are left; the leader gives a Keeper that is back its shard within seconds."
      - alert: SpikeWrongShard
        expr: increase(spike_keeper_wrong_shards_total[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: "Keeper {{ $labels.keeper }} at {{ $labels.address }} returned a wrong shard"
          description: "It was replaced at once. Look after that machine: somebody may have tampered with it."
      - alert: SpikeIdentityEnds
        expr: spike_svid_expiry_seconds - time() < 300
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "the identity of {{ $labels.instance }} ends in less than five minutes and was not renewed"
          description: "Look at the SPIRE agent of that machine. Without an identity a node can neither serve nor replicate, and a Keeper gives no shard."
      - alert: SpikeZoneIndispensable
        expr: max by (cluster, namespace) (spike_zone_indispensable) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "too many nodes or Keepers stand in one zone for its loss to be borne"
          description: "'spike status' says beside the leader which zone it is, and what would end with it."
      - alert: SpikeDiskFillsUp
        expr: spike_disk_free_bytes / spike_disk_size_bytes < 0.15 or predict_linear(spike_disk_free_bytes[6h], 4 * 86400) < 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} is nearly full, or will be within four days"
      - alert: SpikeWritesSlowed
        expr: spike_store_writes_slowed == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} is too slow for what is written"
      - alert: SpikeFollowerBehind
        expr: max by (cluster, namespace) (spike_raft_committed_index) - on (cluster, namespace) group_right () spike_raft_applied_index > 100000
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is {{ $value | humanize }} entries behind and does not catch up"
      - alert: SpikeClockOff
        # Where targets have a "node" label, as in Kubernetes, Prometheus renames ours to "exported_node".
        expr: max by (cluster, namespace, node) (label_replace(abs(spike_clock_offset_seconds), "node", "$1", "exported_node", "(.+)")) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the clock of {{ $labels.node }} is {{ $value | humanizeDuration }} off: look at its NTP"
      - alert: SpikeRecordsNotInTheLog
        expr: spike_journal_lag_seconds > 60
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "records of {{ $labels.instance }} are not in the log after a minute"
          description: "They are safe on its disk. When 1 GiB of them waits, the node refuses what must be recorded."
      - alert: SpikeEntriesLeftOut
        expr: spike_entries_left_out > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does without {{ $value }} entries that do not open"
          description: "A faulty node wrote them; the node's own log names each."
      - alert: SpikeAuditStreamDropped
        expr: increase(spike_audit_stream_dropped_total[10m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "whoever reads the audit stream of {{ $labels.instance }} is too slow"
      - alert: SpikeAnswersSlow
        expr: histogram_quantile(0.99, sum by (cluster, namespace, le, instance) (rate(spike_request_duration_seconds_bucket{outcome="ok"}[5m]))) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "one of a hundred answers of {{ $labels.instance }} takes more than half a second"
      - alert: SpikeRequestsFail
        expr: sum by (cluster, namespace, instance) (rate(spike_request_duration_seconds_count{outcome=~"failed|unavailable"}[5m])) > 0.1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} answers {{ $value | humanize }} requests a second with 500 or 503"
      - alert: SpikeHeapFull
        expr: sum by (cluster, namespace, instance) (jvm_memory_used_bytes{area="heap"}) / sum by (cluster, namespace, instance) (jvm_memory_max_bytes{area="heap"}) > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "the heap of {{ $labels.instance }} is nearly full: it holds the names of all secrets"
      - alert: SpikeTenantNearlyFull
        expr: max by (cluster, namespace, tenant) (spike_tenant_limit_used_ratio) > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "tenant {{ $labels.tenant }} has used {{ $value | humanizePercentage }} of its bytes, secrets, versions or policies"
          description: "Beyond its limit its writes are refused. 'spike tenant usage' tells which, 'spike tenant update' changes the limit."
      - alert: SpikeBackupOld
        expr: time() - max by (cluster, namespace) (spike_backup_proven_time_seconds) > 2 * 86400
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "no backup of the last two days was restored on trial"
          description: "'spike status' says behind Backup what the target answers, or what is wrong with the backup."
