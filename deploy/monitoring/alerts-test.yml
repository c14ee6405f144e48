# promtool test rules deploy/monitoring/alerts-test.yml
rule_files: [alerts.yml]
evaluation_interval: 30s
tests:
  - name: a lost leader is told after half a minute, and a sound cluster raises nothing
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
              summary: "no node leads: nothing can be written, nor read but with --consistency local"
              description: "A majority of nodes is down or cannot reach each other. 'spike status' on any node says which."
  - name: a lost Keeper is told although a follower still takes it to hold its shard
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
              summary: "Keeper 2 at https://k2 holds no shard"
              description: "Nodes unseal themselves while enough Keepers are left; the leader gives a Keeper that is back its shard within seconds."
  - name: a clock that is off is told with its node's name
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
              summary: "the clock of nexus-2 is 2s off: look at its NTP"
  - name: one of three nodes lost leaves no spare one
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
            exp_annotations: {summary: "nodes that serve: 2; with one fewer, writes and reads end, if they have not already"}
      - eval_time: 5m
        alertname: SpikeNodeDown
        exp_alerts:
          - exp_labels: {severity: warning, job: spike, instance: c}
            exp_annotations:
              summary: "c does not answer"
              description: "The others go on while a majority is left. Look at the process and its log."
  - name: all nodes down is critical, although none is left to tell anything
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
              summary: "no node leads: nothing can be written, nor read but with --consistency local"
              description: "A majority of nodes is down or cannot reach each other. 'spike status' on any node says which."
      - eval_time: 5m
        alertname: SpikeMajorityAtRisk
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "nodes that serve: 0; with one fewer, writes and reads end, if they have not already"}
  - name: all nodes sealed is critical, although one of them leads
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
            exp_annotations: {summary: "nodes that serve: 0; with one fewer, writes and reads end, if they have not already"}
  - name: an identity that is not renewed is told before it ends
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
              summary: "the identity of a ends in less than five minutes and was not renewed"
              description: &agent "Look at the SPIRE agent of that machine. Without an identity a node can neither serve nor replicate, and a Keeper gives no shard."
          - exp_labels: {severity: critical, job: spike-keepers, instance: k}
            exp_annotations:
              summary: "the identity of k ends in less than five minutes and was not renewed"
              description: *agent
  - name: a zone that must not be lost is told, whichever node leads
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
              summary: "too many nodes or Keepers stand in one zone for its loss to be borne"
              description: "'spike status' says beside the leader which zone it is, and what would end with it."
  - name: a backup that is two days old is told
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
              summary: "no backup of the last two days was restored on trial"
              description: "'spike status' says behind Backup what the target answers, or what is wrong with the backup."
  - name: a tenant that is nearly full is told, one without a limit is not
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
              summary: "tenant acme has used 95% of its bytes, secrets, versions or policies"
              description: "Beyond its limit its writes are refused. 'spike tenant usage' tells which, 'spike tenant update' changes the limit."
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
              summary: "no node leads: nothing can be written, nor read but with --consistency local"
              description: "A majority of nodes is down or cannot reach each other. 'spike status' on any node says which."
      - eval_time: 15m
        alertname: SpikeMajorityAtRisk
        exp_alerts:
          - exp_labels: {severity: critical, namespace: bad}
            exp_annotations: {summary: "nodes that serve: 0; with one fewer, writes and reads end, if they have not already"}
      - eval_time: 15m
        alertname: SpikeBackupOld
        exp_alerts:
          - exp_labels: {severity: warning, namespace: bad}
            exp_annotations:
              summary: "no backup of the last two days was restored on trial"
              description: "'spike status' says behind Backup what the target answers, or what is wrong with the backup."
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
              summary: "the clock of nexus-2 is 2s off: look at its NTP"
