import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Dialog } from "../components/layout";
import { Notice } from "../components/states";
import { Table } from "../components/tables";
import type { Item, Scan } from "../lib/incidents";
import { describeScope, planMarks, setMarks } from "../lib/marks";
import { count } from "../lib/text";

export function MarkDialog(props: { scan: Scan; items: Item[]; reload(): void; onClose(): void }) {
  const { marks, refused } = planMarks(props.items, props.scan.credentials ?? []);
  const [done, setDone] = useState(0);
  const mark = async () => {
    for (const each of marks.slice(done)) {
      await setMarks(each);
      setDone((before) => before + 1);
    }
  };
  if (refused.size > 0) {
    return (
      <Dialog title={`${count(refused.size, "row")} cannot be marked`} onClose={props.onClose}>
        {[...refused].map(([row, reason]) => (
          <p key={row.id}>
            <code>{row.name}</code> {reason}.
          </p>
        ))}
        <p>Select only the other rows. If such a value is harmless, accept its risk instead.</p>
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
        rows={marks}
        empty=""
        columns={{ Scope: describeScope, Names: ({ names }) => <code>{names.join(", ")}</code> }}
      />
      <p>
        Incidents and exposure reports will ignore every value with such a name there, now and later. To undo a mark,
        run <code>spike audit non-secret-keys TENANT --remove NAME</code> or{" "}
        <code>spike secret metadata put PATH --secret-key NAME</code>.
      </p>
      {done > 0 && done < marks.length && <Notice tone="info">Marked {count(done, "scope")} so far.</Notice>}
    </ActionDialog>
  );
}
