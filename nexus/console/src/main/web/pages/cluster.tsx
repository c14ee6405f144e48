import { useEffect } from "preact/hooks";
import { Badge, Facts, Heading, Panel, Tile } from "../components/layout";
import { Loaded } from "../components/states";
import { Table } from "../components/tables";
import { api, type Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { useLoad } from "../lib/load";
import { count, number, sentence } from "../lib/text";
import { Problems } from "./cluster-problems";
import { OpenIncidents } from "./incidents";

const REFRESH_MILLIS = 5000;

export function ClusterPage() {
  const { seesAudit } = useCaller();
  const load = useLoad("cluster", async (signal) => {
    // A node that has not joined knows no members. Its problems explain that, and its zones show as unknown.
    const membersOrNone = api.members({ signal }).catch(() => ({ members: [] }));
    const [cluster, { members }] = await Promise.all([api.cluster({ signal }), membersOrNone]);
    return { cluster, members };
  });
  const { loading, reload } = load;
  useEffect(() => {
    if (loading) return;
    const timer = setInterval(() => document.hidden || reload(), REFRESH_MILLIS);
    return () => clearInterval(timer);
  }, [loading, reload]);
  return (
    <>
      <Heading title="Cluster" />
      {seesAudit && <OpenIncidents />}
      <Loaded load={load}>{(status) => <Status {...status} />}</Loaded>
    </>
  );
}

function Status({ cluster, members }: { cluster: Schema["ClusterAnswer"]; members: Schema["MemberDetails"][] }) {
  const { nodes, keepers, rootKey } = cluster;
  const zone = (name: string) => members.find((member) => member.name === name)?.zone ?? "";
  const unsealed = nodes.filter((node) => node.seal === "unsealed").length;
  const holding = keepers.filter((keeper) => keeper.state === "holds-shard").length;
  const joining = members.filter((member) => member.state !== "voter");
  return (
    <>
      <dl class="tiles">
        <Tile label="Leader" bad={!cluster.leader}>
          {cluster.leader ?? "None"}
        </Tile>
        <Tile label="Unsealed nodes" bad={unsealed < nodes.length}>
          {unsealed} of {nodes.length}
        </Tile>
        <Tile label="Keepers with a shard" bad={holding < keepers.length}>
          {holding} of {keepers.length}
        </Tile>
        <Tile label="Log position">{cluster.position ?? "None"}</Tile>
      </dl>
      <Problems problems={cluster.problems ?? []} />
      <Panel title="Nodes">
        <Table
          rows={nodes.toSorted((a, b) => zone(a.name).localeCompare(zone(b.name)) || a.name.localeCompare(b.name))}
          empty="No nodes are known."
          columns={{
            Zone: (node) => zone(node.name) || <span class="muted">Unknown</span>,
            Node: (node) => node.name,
            Role: ({ role }) => (
              <Badge tone={role === "leader" ? "info" : role === "follower" ? undefined : "bad"}>{role}</Badge>
            ),
            Seal: ({ seal }) => <Badge tone={seal === "unsealed" ? "good" : "bad"}>{seal}</Badge>,
            Lag: ({ lag }) => (lag < 0 ? "Unknown" : count(lag, "entry", "entries")),
            "Clock offset": ({ clockOffset }) => (clockOffset == null ? "Unknown" : `${number(clockOffset)} ms`),
            Version: (node) => node.version,
            Address: (node) => <code>{node.address}</code>,
          }}
        />
      </Panel>
      {joining.length > 0 && (
        <Panel title="Joining nodes">
          <Facts facts={Object.fromEntries(joining.map(({ name, reason }) => [name, sentence(reason)]))} />
        </Panel>
      )}
      <div class="columns">
        <Panel title="Keepers">
          <Table
            rows={keepers}
            empty="No Keepers are configured."
            columns={{
              Keeper: (keeper) => keeper.name,
              State: ({ state }) => <Badge tone={state === "holds-shard" ? "good" : "bad"}>{state}</Badge>,
              Address: (keeper) => <code>{keeper.address}</code>,
            }}
          />
        </Panel>
        <Panel title="Storage and keys">
          <Facts
            facts={{
              Backup: cluster.backup ? sentence(cluster.backup) : "None is scheduled.",
              Store: cluster.store && sentence(cluster.store),
              "Root key": rootKey && `Epoch ${rootKey.epoch}${rootKey.rotation ? `; ${rootKey.rotation}` : ""}`,
              Term: cluster.term,
              "Cluster ID": cluster.clusterId && <code>{cluster.clusterId}</code>,
            }}
          />
        </Panel>
      </div>
    </>
  );
}
