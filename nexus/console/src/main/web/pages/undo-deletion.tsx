import { useState } from "preact/hooks";
import { Checkbox, Form, Select } from "../components/forms";
import { Dialog } from "../components/layout";
import { Failure, Loaded, Notice } from "../components/states";
import { Table } from "../components/tables";
import { Identity } from "../components/values";
import { loadCapabilities, useCaller } from "../lib/caller";
import { useAction, useLoad } from "../lib/load";
import { REFRESH } from "../lib/route";
import { count, sentence, showSpaces } from "../lib/text";
import { type Deletion, keepUnchanged, loadDeletions, type Step, undelete } from "../lib/undo";

export function UndoDeletion({ prefix }: { prefix: string }) {
  const { isAuditor } = useCaller();
  const [isOpen, setOpen] = useState(false);
  const [restored, setRestored] = useState(0);
  // A deleted folder is not listed, so its editors must find this in a parent on which they have no permission.
  const isOffered = useLoad(prefix, async (signal) => {
    if (isAuditor || !prefix || prefix === "tenants/") return !isAuditor;
    const { may } = await loadCapabilities(`${prefix}new`, signal);
    return may("secret undelete") || !may("secret metadata");
  }).data;
  return (
    <>
      {restored > 0 && !isOpen && <span role="status">Restored {count(restored, "secret")}.</span>}
      {isOffered && (
        <button type="button" onClick={() => setOpen(true)}>
          Undo a deletion
        </button>
      )}
      {isOpen && <UndoDialog prefix={prefix} onDone={setRestored} onClose={() => setOpen(false)} />}
    </>
  );
}

function UndoDialog({ prefix, onDone, onClose }: { prefix: string; onDone(restored: number): void; onClose(): void }) {
  const load = useLoad(prefix, (signal) => loadDeletions(prefix, signal));
  const action = useAction();
  const [id, setId] = useState<string>();
  const deletions = load.data?.deletions ?? [];
  const selected = deletions.find((each) => each.latest.deletion === id) ?? deletions[0];
  const ready = selected?.steps.filter((step) => step.status === "ready") ?? [];
  const run = async () => {
    setId(selected?.latest.deletion);
    const restored = await undelete(await keepUnchanged(prefix, ready)).finally(() =>
      dispatchEvent(new Event(REFRESH)),
    );
    if (restored < ready.length) {
      throw new Error(
        `restored ${restored} of ${count(ready.length, "secret")}; the others have changed since the preview`,
      );
    }
    onDone(restored);
    onClose();
  };
  return (
    <Dialog title="Undo a deletion" onClose={onClose}>
      <Form class="stack" onSubmit={() => action.run(run)}>
        <Loaded load={load}>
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
        </Loaded>
        {ready.length > 0 && <p>What was deleted earlier stays deleted. The values are not checked for exposure.</p>}
        {ready.some((step) => step.message) && <Checkbox key={id} label="Change managed keys anyway" required />}
        <Failure error={action.error} />
        <div class="row">
          <button type="button" onClick={onClose}>
            Cancel
          </button>
          {ready.length > 0 && (
            <button type="submit" class="primary" aria-disabled={action.busy}>
              Undelete {count(ready.length, "secret")}
            </button>
          )}
        </div>
      </Form>
    </Dialog>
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
