import { useState } from "preact/hooks";
import { Select } from "../components/forms";
import { IncidentEvent, ItemState } from "../components/incidents";
import { Panel } from "../components/layout";
import { type Columns, Table } from "../components/tables";
import { RowButton, SecretLink, wrappable } from "../components/values";
import { useCaller } from "../lib/caller";
import { toReadable } from "../lib/ids";
import { type Item, isSecret, isUnresolved, type Scan } from "../lib/incidents";
import type { ExposedSecret } from "../lib/rotation-plan";
import { number, sentence } from "../lib/text";
import { ResolveDialog } from "./incident-resolve";
import { RotateExposed } from "./incident-rotation";

/** Through these, the subject could read new values. */
const ACCESS_KINDS = ["login", "svid", "secret-ids", "tokens"];
const BASES: Record<string, string> = { evidence: "Evidence", confirmed: "Confirmed", accepted: "Accepted" };

function label({ kind, name }: Item): string {
  return `${kind} ${toReadable(name)}`;
}

function itemColumns({ items }: Scan): Columns<Item> {
  return {
    State: (item) => <ItemState item={item} />,
    Kind: ({ kind }) => <span class="nowrap">{kind}</span>,
    Name: (item) =>
      isSecret(item) ? <SecretLink path={item.name} /> : <code>{wrappable(toReadable(item.name))}</code>,
    Detail: ({ detail, via, commands }) => {
      const origin = via && items.find((each) => each.id === via);
      return (
        <div class="prose">
          {sentence(detail)} {origin && <span class="muted">Through {label(origin)}.</span>}
          {commands?.map((command) => (
            <code key={command} class="command">
              {command}
            </code>
          ))}
        </div>
      );
    },
  };
}

function exposedSecrets(items: Item[]): ExposedSecret[] {
  return items
    .filter((item) => isSecret(item) && item.state === "exposed")
    .map(({ name, version = 0, keys }) => ({
      path: name,
      carried: keys?.length ? { version, keys, keyCount: keys.length, assumed: false } : undefined,
    }));
}

/** The selections of `spike incident resolve`, by their labels. */
function selections({ items }: Scan): Map<string, (item: Item) => boolean> {
  const unresolved = items.filter(isUnresolved);
  const origins = new Set(unresolved.map((item) => item.via));
  const all = new Map<string, (item: Item) => boolean>([["None", () => false]]);
  if (unresolved.some((item) => item.state === "replaced"))
    all.set("All replaced", (item) => item.state === "replaced");
  for (const { kind } of unresolved) all.set(`All of kind ${kind}`, (item) => item.kind === kind);
  for (const origin of items.filter((item) => origins.has(item.id))) {
    all.set(`All through ${label(origin)}`, (item) => item === origin || item.via === origin.id);
  }
  return all;
}

export function UnresolvedItems({ scan, reload }: { scan: Scan; reload(): void }) {
  const { isAdministrator } = useCaller();
  const [selected, setSelected] = useState(new Set<string>());
  // A decision is about what the dialog shows, even if a later scan arrives meanwhile.
  const [decision, setDecision] = useState<{ scan: Scan; items: Item[] }>();
  const items = scan.items.filter(isUnresolved);
  const chosen = items.filter((item) => selected.has(item.id));
  const access = items
    .filter((item) => ACCESS_KINDS.includes(item.kind))
    .map(label)
    .join(", ");
  const groups = selections(scan);
  const toggle = (id: string) =>
    setSelected((before) => {
      const after = new Set(before);
      return after.delete(id) ? after : after.add(id);
    });
  const columns: Columns<Item> = {
    Select: (item) => (
      <input
        type="checkbox"
        aria-label={`Select ${label(item)}`}
        checked={selected.has(item.id)}
        onChange={() => toggle(item.id)}
      />
    ),
    ...itemColumns(scan),
    Actions: (item) => (
      <RowButton label="Resolve" of={label(item)} onClick={() => setDecision({ scan, items: [item] })} />
    ),
  };
  const actions = (
    <div class="row inline-fields">
      <Select
        label="Select items"
        value=""
        options={{ "": "Choose…", ...Object.fromEntries([...groups.keys()].map((name) => [name, name])) }}
        onChange={({ currentTarget: { value } }) =>
          setSelected(new Set(items.filter((item) => groups.get(value)?.(item)).map((item) => item.id)))
        }
      />
      <button type="button" disabled={chosen.length === 0} onClick={() => setDecision({ scan, items: chosen })}>
        Resolve {number(chosen.length)} selected
      </button>
    </div>
  );
  return (
    <Panel title="Left to do" actions={isAdministrator && items.length > 0 && actions}>
      <RotateExposed
        exposed={exposedSecrets(items)}
        warning={access && `A new value that the subject reads is exposed again. Resolve these first: ${access}.`}
        reload={reload}
      />
      <Table
        rows={items}
        columns={isAdministrator ? columns : itemColumns(scan)}
        empty={
          isAdministrator
            ? "All items are resolved. You can close the incident."
            : "All items that you may see are resolved."
        }
      />
      {decision && <ResolveDialog {...decision} reload={reload} onClose={() => setDecision(undefined)} />}
    </Panel>
  );
}

export function ResolvedItems({ scan }: { scan: Scan }) {
  const items = scan.items.filter((item) => !isUnresolved(item));
  return items.length === 0 ? null : (
    <Panel title="Resolved items">
      <Table
        rows={items}
        empty=""
        columns={{
          ...itemColumns(scan),
          Resolution: ({ basis = "", resolution }) => (
            <div class="prose">
              <strong>{BASES[basis] ?? basis}:</strong> {resolution && <IncidentEvent event={resolution} />}
            </div>
          ),
        }}
      />
    </Panel>
  );
}
