import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Badge, Panel } from "../components/layout";
import { Failure, Notice } from "../components/states";
import { Table } from "../components/tables";
import { SecretLink } from "../components/values";
import { api, type Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { useLoad } from "../lib/load";
import type { Use } from "../lib/reports";
import { needsAttention, rotate } from "../lib/rotation";
import { count } from "../lib/text";

const CONCURRENCY = 4;

/** Rotates the exposed secrets that have a rule, except those whose new values the same identity could read. */
export function RotateExposed({ uses = [], reload }: { uses?: Use[]; reload(): void }) {
  const { isAdministrator } = useCaller();
  const [isOpen, setOpen] = useState(false);
  const [result, setResult] = useState<{ rotated: number; problems: string[] }>();
  const paths = [...new Set(uses.filter((use) => use.state === "current" && !use.allowed).map((use) => use.path))];
  const run = async () => {
    const queue = [...paths];
    const problems: string[] = [];
    const work = async () => {
      for (let path = queue.shift(); path; path = queue.shift()) {
        await rotate(path, true).catch((error: Error) => problems.push(`${path}: ${error.message}`));
      }
    };
    await Promise.all(Array.from({ length: CONCURRENCY }, work));
    setResult({ rotated: paths.length - problems.length, problems: problems.sort() });
    reload();
  };
  return (
    <>
      {result && (
        <Notice tone={result.problems.length ? "warning" : "good"} title={`Rotated ${count(result.rotated, "secret")}`}>
          {result.problems.map((problem) => (
            <div key={problem}>Not rotated: {problem}</div>
          ))}
        </Notice>
      )}
      {isAdministrator && paths.length > 0 && (
        <div class="row">
          <button type="button" onClick={() => setOpen(true)}>
            Rotate exposed secrets
          </button>
        </div>
      )}
      {isOpen && (
        <ActionDialog title="Rotate exposed secrets?" submit="Rotate" danger run={run} onClose={() => setOpen(false)}>
          <p>
            Each secret that has a rotation rule gets a new version, and its earlier credentials stop working. The
            others stay in the list.
          </p>
        </ActionDialog>
      )}
    </>
  );
}

export function FailingRotations() {
  const { data = [], error } = useLoad("rotations", async (signal) => {
    const found: Schema["Rotation"][] = [];
    let after = "";
    do {
      const page = await api.rotations({ after }, { signal });
      found.push(...page.rotations.filter(needsAttention));
      after = page.next;
    } while (after);
    return found;
  });
  if (!error && data.length === 0) return null;
  return (
    <Panel title="Failed and overdue rotations">
      <Failure error={error} />
      <Table
        rows={data}
        empty=""
        columns={{
          Secret: ({ path }) => <SecretLink path={path} />,
          State: ({ state }) => <Badge tone="warning">{state}</Badge>,
          Error: (rotation) => rotation.error,
        }}
      />
    </Panel>
  );
}
