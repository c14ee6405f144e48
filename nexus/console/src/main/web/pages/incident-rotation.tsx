import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Badge, Panel } from "../components/layout";
import { Failure, Loading, Notice } from "../components/states";
import { Table } from "../components/tables";
import { SecretLink } from "../components/values";
import { api, type Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { useLoad } from "../lib/load";
import { leftUndone, needsAttention, rotate } from "../lib/rotation";
import { describeStep, type ExposedSecret, type PlannedRotation, planRotation, takeOver } from "../lib/rotation-plan";
import { count } from "../lib/text";
import { RotationState } from "./rotation-status";

const CONCURRENCY = 4;

async function forEachConcurrently<T>(items: T[], action: (item: T) => Promise<unknown>): Promise<void> {
  const queue = [...items];
  const work = async () => {
    for (let item = queue.shift(); item; item = queue.shift()) await action(item);
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, work));
}

function PlanDialog(props: {
  uses: ExposedSecret[];
  warning?: string;
  run(plan: PlannedRotation[]): Promise<void>;
  onClose(): void;
}) {
  const { data: plan } = useLoad("plan", async (signal) => {
    const planned: PlannedRotation[] = [];
    await forEachConcurrently([...new Set(props.uses.map((use) => use.path))], async (path) => {
      const uses = props.uses.filter((use) => use.path === path);
      planned.push(await planRotation(path, uses, signal));
    });
    return planned
      .map((step) => ({ ...step, detail: describeStep(step, planned) }))
      .sort((a, b) => Number(b.rotates) - Number(a.rotates) || a.path.localeCompare(b.path));
  });
  const run = async () => {
    if (!plan) throw new Error("nothing was rotated; review the plan first");
    await props.run(plan);
  };
  return (
    <ActionDialog title="Rotate exposed secrets?" submit="Rotate" danger run={run} onClose={props.onClose}>
      {props.warning && <Notice tone="warning">{props.warning}</Notice>}
      {plan ? (
        <>
          <p>
            This rotates {plan.filter((each) => each.rotates).length} of {count(plan.length, "exposed secret")}.
          </p>
          <Table
            rows={plan}
            empty=""
            columns={{
              Secret: ({ path }) => <SecretLink path={path} />,
              Action: ({ rotates }) => (rotates ? <Badge tone="warning">rotate</Badge> : <Badge>skip</Badge>),
              Detail: ({ detail }) => detail,
            }}
          />
        </>
      ) : (
        <Loading>Reading the rotation rules…</Loading>
      )}
    </ActionDialog>
  );
}

/** Rotates the secrets whose rule changes an exposed key. */
export function RotateExposed({
  exposed,
  warning,
  reload,
}: {
  exposed: ExposedSecret[];
  warning?: string;
  reload(): void;
}) {
  const { isAdministrator } = useCaller();
  const [isOpen, setOpen] = useState(false);
  const [result, setResult] = useState<{ rotated: number; problems: string[] }>();
  const run = async (plan: PlannedRotation[]) => {
    const problems: string[] = [];
    let rotated = 0;
    await forEachConcurrently(plan, async (step) => {
      const { path, rotates, detail } = step;
      try {
        if (!rotates) throw new Error(detail);
        await takeOver(step).catch((error: Error) =>
          problems.push(`Derived keys not taken over: ${path}: ${error.message}`),
        );
        const done = await rotate(path, true);
        rotated++;
        problems.push(...leftUndone(done, true).map((warning) => `${path}: ${warning}`));
      } catch (error) {
        problems.push(`Not rotated: ${path}: ${(error as Error).message}`);
      }
    });
    setResult({ rotated, problems: problems.sort() });
    reload();
  };
  return (
    <>
      {result && (
        <Notice tone={result.problems.length ? "warning" : "good"} title={`Rotated ${count(result.rotated, "secret")}`}>
          {result.problems.map((problem) => (
            <div key={problem}>{problem}</div>
          ))}
        </Notice>
      )}
      {isAdministrator && exposed.length > 0 && (
        <div class="row">
          <button type="button" onClick={() => setOpen(true)}>
            Rotate exposed secrets
          </button>
        </div>
      )}
      {isOpen && <PlanDialog uses={exposed} warning={warning} run={run} onClose={() => setOpen(false)} />}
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
    <Panel title="Failed, overdue and untested rotations">
      <Failure error={error} />
      <Table
        rows={data}
        empty=""
        columns={{
          Secret: ({ path }) => <SecretLink path={path} />,
          State: (rotation) => <RotationState rotation={rotation} />,
          Error: (rotation) => rotation.error,
        }}
      />
    </Panel>
  );
}
