import { Badge, Facts, Heading, Panel, Tile, type Tone } from "../components/layout";
import { Loaded, Notice } from "../components/states";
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
  const load = useLoad(
    "cluster",
    async (signal) => {
      // A node that has not joined knows no members. Its problems explain that, and its zones show as unknown.
      const membersOrNone = api.members({ signal }).catch(() => ({ members: [] }));
      const [cluster, { members }] = await Promise.all([api.cluster({ signal }), membersOrNone]);
      return { cluster, members };
    },
    REFRESH_MILLIS,
  );
  return (
    <>
      <Heading title="Cluster" />
      <Loaded load={load}>{(status) => <Status {...status} />}</Loaded>
      {seesAudit && <OpenIncidents />}
    </>
  );
}

/** A process that has not reported its state may be fine, so it counts neither way. */
function Share({ label, states, good }: { label: string; states: string[]; good: string }) {
  const unknown = states.filter((state) => state === "unknown" || state === "unreachable").length;
  const found = states.filter((state) => state === good).length;
  return (
    <Tile label={label} bad={found + unknown < states.length}>
      {unknown > 0 && found === 0 ? "Unknown" : `${unknown > 0 ? "≥ " : ""}${found} of ${states.length}`}
    </Tile>
  );
}

function toneOf(state: string, good: string): Tone {
  return state === good ? "good" : state === "unknown" ? "warning" : "bad";
}

function Status({ cluster, members }: { cluster: Schema["ClusterAnswer"]; members: Schema["MemberDetails"][] }) {
  const { nodes, keepers, rootKey } = cluster;
  const zone = (name: string) => members.find((member) => member.name === name)?.zone ?? "";
  const joining = members.filter((member) => member.state !== "voter");
  return (
    <>
      <dl class="tiles">
        <Tile label="Leader" bad={!cluster.leader}>
          {cluster.leader ?? "None"}
        </Tile>
        <Share label="Unsealed nodes" states={nodes.map((node) => node.seal)} good="unsealed" />
        <Share label="Keepers with a shard" states={keepers.map((keeper) => keeper.state)} good="holds-shard" />
        <Tile label="Log position">{cluster.position ?? "None"}</Tile>
      </dl>
      {cluster.problems ? (
        <Problems problems={cluster.problems} />
      ) : (
        <Notice tone="warning" title="This node does not report problems" />
      )}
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
            Seal: ({ seal }) => <Badge tone={toneOf(seal, "unsealed")}>{seal}</Badge>,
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
              State: ({ state }) => <Badge tone={toneOf(state, "holds-shard")}>{state}</Badge>,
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
