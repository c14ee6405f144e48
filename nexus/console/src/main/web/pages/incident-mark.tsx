import { ActionDialog } from "../components/action-dialog";
import { Input } from "../components/forms";
import { announceOutcome, LastLoaded, Notice } from "../components/states";
import { Table } from "../components/tables";
import { wrappable } from "../components/values";
import type { Work } from "../lib/action";
import { api, type Schema } from "../lib/api";
import { awaitScan, type Item } from "../lib/incidents";
import { useLoad } from "../lib/load";
import type { Params } from "../lib/route";
import { count } from "../lib/text";

async function carryOut({ tenant, path, remove, add }: Schema["MarkStep"]): Promise<void> {
  const update = (add: string[], remove: string[]) =>
    path
      ? api.writeMetadata({ path, nonSecretKeys: add, secretKeys: remove })
      : api.updateNonSecretKeys({ tenant, add, remove });
  if (remove.length > 0) await update([], remove);
  await update(add, []);
}

export function MarkDialog(props: { id: string; items: Item[]; local?: boolean; reload(): void; onClose(): void }) {
  const request = { id: props.id, items: props.items.map(({ id }) => id), local: props.local };
  const load = useLoad(request, (signal) => awaitScan(api.previewMarks, request, signal));
  const mark = async ({ reason }: Params, work: Work) => {
    const { steps, refused } = await awaitScan(api.planMarks, { ...request, reason });
    await work.each(steps, carryOut).finally(props.reload);
    announceOutcome({ title: `Marked ${count(props.items.length - refused.length, "row")} as not secret` });
  };
  return (
    <ActionDialog
      title="Mark these names as not secret?"
      submit={Boolean(load.last?.steps.length) && "Mark"}
      danger={Boolean(load.last?.needsReason.length)}
      run={mark}
      onClose={props.onClose}
    >
      <LastLoaded load={load}>{(plan) => <Plan {...plan} />}</LastLoaded>
    </ActionDialog>
  );
}

function Plan({ steps, refused, needsReason }: Schema["MarkPlanResponse"]) {
  return (
    <>
      {refused.length > 0 && (
        <Notice tone="warning" title={`${count(refused.length, "row")} cannot be marked`}>
          {refused.join("; ")}. If such a value is harmless, accept its risk instead.
        </Notice>
      )}
      <Table
        rows={steps}
        empty="There is nothing to mark."
        columns={{ In: ({ scope }) => wrappable(scope), Names: ({ add }) => <code>{add.join(", ")}</code> }}
      />
      <p>
        Incidents and exposure reports will ignore every value with such a name there, now and later. To undo a mark,
        run <code>spike audit non-secret-keys TENANT --remove NAME</code> or{" "}
        <code>spike secret metadata put PATH --secret-key NAME</code>.
      </p>
      {needsReason.length > 0 && (
        <>
          <Notice
            tone="bad"
            title={count(needsReason.length, "row looks like a credential", "rows look like credentials")}
          >
            <code>{[...new Set(needsReason)].join(", ")}</code>. A marked password stays valid, and is no longer
            followed. Your identity and reason are recorded in the log, and appear in the report.
          </Notice>
          <Input label="Reason" name="reason" placeholder="why it is not secret" required />
        </>
      )}
    </>
  );
}
