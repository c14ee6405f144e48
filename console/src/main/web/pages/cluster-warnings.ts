import type { Schema } from "../lib/api";
import { sentence } from "../lib/text";

export interface Warning {
  title: string;
  remedy: string;
}

const KEEPER_REMEDIES: Record<string, [problem: string, remedy: string]> = {
  unreachable: ["is unreachable", "Start or replace it. Nodes need enough Keepers to unseal after a restart."],
  empty: [
    "has no shard",
    "An unsealed leader sends it one. If all nodes are sealed, run 'spike operator shards submit'.",
  ],
  "wrong-shard": ["has a wrong shard", "Check that no other cluster uses this Keeper, and see the leader's log."],
};

/** Nodes report their own problems with a remedy. This adds those that show only in the cluster's status. */
export function warnings(cluster: Schema["ClusterAnswer"], members: Schema["MemberDetails"][]): Warning[] {
  const found: Warning[] = [];
  const add = (title: string, remedy: string) => found.push({ title, remedy });
  if (!cluster.leader) add("There is no leader", "Start the unreachable nodes. A majority of nodes must be running.");
  for (const { name, role, seal, reason } of cluster.nodes) {
    if (role === "unreachable") {
      add(
        `${name} is unreachable`,
        `${sentence(reason ?? "no response")} Start it, or check its Raft address and port.`,
      );
    } else if (reason) {
      add(seal.startsWith("sealed") ? `${name} is sealed` : `${name} reports a problem`, sentence(reason));
    }
  }
  for (const { name, state, reason } of members) {
    if (state !== "voter") add(`${name} is not a voter yet`, sentence(reason));
  }
  for (const { name, state, storage, reason } of cluster.keepers) {
    if (reason) add(`${name} cannot ${storage === "unreadable" ? "read" : "save"} its shard`, sentence(reason));
    const problem = KEEPER_REMEDIES[state];
    if (problem) add(`${name} ${problem[0]}`, problem[1]);
  }
  const { rootKey } = cluster;
  if (rootKey && rootKey.recovery !== rootKey.epoch) {
    add(
      "The root key's recovery shards have not been exported",
      "Run 'spike operator shards export', and store them safely.",
    );
  }
  if (!cluster.backup) add("No backups are scheduled", "Set SPIKE_NEXUS_BACKUP_TARGET on every node.");
  if (cluster.backup?.includes("WARNING")) add("Backups need attention", sentence(cluster.backup));
  const continuous = cluster.continuousBackup;
  if (continuous?.problem) add("Changes are not reaching the backup", sentence(continuous.problem));
  if (cluster.rehearsal) add("This cluster is a restore rehearsal", "Keep clients away, and delete it afterwards.");
  if (cluster.frozenAt) add("Writes are stopped for a planned move", "Finish it, or run 'spike operator move cancel'.");
  return found;
}
