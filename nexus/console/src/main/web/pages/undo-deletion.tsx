import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Checkbox, Select } from "../components/forms";
import { announceOutcome, LastLoaded, Notice } from "../components/states";
import { Table } from "../components/tables";
import { Identity } from "../components/values";
import type { Work } from "../lib/action";
import { api } from "../lib/api";
import { loadFolderCapabilities, useCaller } from "../lib/caller";
import { useLoad } from "../lib/load";
import { type Params, refresh } from "../lib/route";
import { count, sentence, showSpaces } from "../lib/text";
import { type Deletion, keepUnchanged, loadDeletions, type Step, undelete } from "../lib/undo";

export function UndoDeletion({ prefix }: { prefix: string }) {
  const { isAuditor } = useCaller();
  const [isOpen, setOpen] = useState(false);
  const isOffered = useLoad(prefix, async (signal) => {
    if (isAuditor) return false;
    if ((await loadFolderCapabilities(prefix, signal)).may("secret undelete")) return true;
    // A deleted folder is not listed, so its editors must find this in a parent on which they have no permission.
    const { steps, next } = await api.undoPlan({ prefix, deletions: true }, { signal });
    return Boolean(next) || steps.some((step) => step.status === "ready");
  }).data;
  return (
    <>
      {isOffered && (
        <button type="button" onClick={() => setOpen(true)}>
          Undo a deletion
        </button>
      )}
      {isOpen && <UndoDialog prefix={prefix} onClose={() => setOpen(false)} />}
    </>
  );
}

function UndoDialog({ prefix, onClose }: { prefix: string; onClose(): void }) {
  const load = useLoad(prefix, (signal) => loadDeletions(prefix, signal));
  const [id, setId] = useState<string>();
  const deletions = load.last?.deletions ?? [];
  const selected = deletions.find((each) => each.latest.deletion === id) ?? deletions[0];
  const ready = selected?.steps.filter((step) => step.status === "ready") ?? [];
  const run = async (_: Params, work: Work) => {
    setId(selected?.latest.deletion);
    let restored = 0;
    const restore = async (step: Step) => {
      restored += await undelete([step]);
    };
    await work.each(await keepUnchanged(prefix, ready), restore).finally(refresh);
    if (restored < ready.length) {
      throw new Error(
        `restored ${restored} of ${count(ready.length, "secret")}; the others have changed since the preview`,
      );
    }
    announceOutcome({ title: `Restored ${count(restored, "secret")}` });
  };
  return (
    <ActionDialog
      title="Undo a deletion"
      submit={ready.length > 0 && `Undelete ${count(ready.length, "secret")}`}
      disabled={load.loading}
      run={run}
      onClose={onClose}
    >
      <LastLoaded load={load}>
        {({ unchecked }) => (
          <>
            {unchecked.length > 0 && (
              <Notice tone="warning" title="These results are incomplete">
                You cannot read the metadata of {count(unchecked.length, "path")}, such as {unchecked[0]}.
              </Notice>
            )}
            {selected && (
              <Select
                label="Deletion"
                value={selected.latest.deletion}
                onChange={(event) => setId(event.currentTarget.value)}
                options={Object.fromEntries(deletions.map((each) => [each.latest.deletion, summarize(each, prefix)]))}
              />
            )}
            {selected && (
              <p>
                Deleted by <Identity id={selected.latest.actor} />
              </p>
            )}
            <Table
              rows={selected?.steps ?? []}
              empty="No deletion that you may see was found in this folder."
              columns={{
                Secret: ({ path }) => <span class="mono">{showSpaces(path.slice(prefix.length))}</span>,
                Undo: describe,
              }}
            />
          </>
        )}
      </LastLoaded>
      {ready.length > 0 && <p>What was deleted earlier stays deleted. The values are not checked for exposure.</p>}
      {ready.some((step) => step.message) && <Checkbox key={id} label="Change managed keys anyway" required />}
    </ActionDialog>
  );
}

function summarize({ latest, steps }: Deletion, prefix: string): string {
  const what = steps.length === 1 ? latest.path.slice(prefix.length) : count(steps.length, "secret");
  return `${latest.time.replace("T", " ").replace("Z", " UTC")}: ${what}`;
}

function describe({ status, undelete: versions, message }: Step): string {
  if (status === "done") return "Already restored";
  if (status !== "ready") return `${status === "needs-pilot" ? "Needs a pilot" : "Skip"}: ${message}`;
  return `Undelete version${versions.length > 1 ? "s" : ""} ${versions.join(", ")}${message && `. ${sentence(message)}`}`;
}
