import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Dialog } from "../components/layout";
import { Notice } from "../components/states";
import { Table } from "../components/tables";
import { api } from "../lib/api";
import type { Item, Scan } from "../lib/incidents";
import { planMarks } from "../lib/marks";
import { count } from "../lib/text";

const NO_TENANT = "(system)";

export function MarkDialog(props: { scan: Scan; items: Item[]; reload(): void; onClose(): void }) {
  const { names, skipped } = planMarks(props.items, props.scan.credentials ?? []);
  const [done, setDone] = useState<string[]>([]);
  const mark = async () => {
    for (const [tenant, add] of names) {
      if (done.includes(tenant)) continue;
      await api.updateNonSecretKeys({ tenant, add: [...add] });
      setDone((before) => [...before, tenant]);
    }
  };
  const obstacles = skipped.size > 0 && (
    <Notice tone="warning" title={`${count(skipped.size, "row")} cannot be marked`}>
      {[...skipped].map(([row, reason]) => (
        <div key={row.id}>
          <code>{row.name}</code>: {reason}.
        </div>
      ))}
      If such a value is harmless, accept its risk instead.
    </Notice>
  );
  if (names.size === 0) {
    return (
      <Dialog title="Nothing to mark" onClose={props.onClose}>
        {obstacles}
        <div class="row">
          <button type="button" onClick={props.onClose}>
            Close
          </button>
        </div>
      </Dialog>
    );
  }
  return (
    <ActionDialog
      title="Mark these names as not secret?"
      submit="Mark"
      run={() => mark().finally(props.reload)}
      onClose={props.onClose}
    >
      <Table
        rows={[...names]}
        empty=""
        columns={{
          Tenant: ([tenant]) => tenant || NO_TENANT,
          Names: ([, marks]) => <code>{[...marks].sort().join(", ")}</code>,
        }}
      />
      <p>
        Incidents and exposure reports will ignore every value with one of these names, in all secrets of its tenant. To
        undo a mark, run <code>spike audit non-secret-keys TENANT --remove NAME</code>.
      </p>
      {obstacles}
      {done.length > 0 && done.length < names.size && (
        <Notice tone="info">Marked so far in: {done.map((tenant) => tenant || NO_TENANT).join(", ")}.</Notice>
      )}
    </ActionDialog>
  );
}
