import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { announceOutcome } from "../components/states";
import { Table } from "../components/tables";
import type { Work } from "../lib/action";
import type { Item, Scan } from "../lib/incidents";
import { describeScope, planMarks, setMarks } from "../lib/marks";
import type { Params } from "../lib/route";
import { count } from "../lib/text";

export function MarkDialog(props: { scan: Scan; items: Item[]; reload(): void; onClose(): void }) {
  const [{ marks, refused }] = useState(() => planMarks(props.items, props.scan.credentials ?? []));
  const mark = async (_: Params, work: Work) => {
    await work.each(marks, setMarks).finally(props.reload);
    announceOutcome({ title: `Marked ${count(props.items.length, "row")} as not secret` });
  };
  if (refused.size > 0) {
    return (
      <ActionDialog title={`${count(refused.size, "row")} cannot be marked`} onClose={props.onClose}>
        {[...refused].map(([row, reason]) => (
          <p key={row.id}>
            <code>{row.name}</code> {reason}.
          </p>
        ))}
        <p>Select only the other rows. If such a value is harmless, accept its risk instead.</p>
      </ActionDialog>
    );
  }
  return (
    <ActionDialog title="Mark these names as not secret?" submit="Mark" run={mark} onClose={props.onClose}>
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
    </ActionDialog>
  );
}
