import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Badge, Panel } from "../components/layout";
import { announceOutcome, Failure, Loading, Notice } from "../components/states";
import { Table } from "../components/tables";
import { SecretLink } from "../components/values";
import { forEachConcurrently, Stopped, type Work } from "../lib/action";
import { api, type Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { isOutcomeUnknown } from "../lib/http";
import { useLoad } from "../lib/load";
import { leftUndone, needsAttention, rotate } from "../lib/rotation";
import { describeStep, type ExposedSecret, type PlannedRotation, planRotation, takeOver } from "../lib/rotation-plan";
import type { Params } from "../lib/route";
import { count } from "../lib/text";
import { RotationState } from "./rotation-status";

const CONCURRENCY = 4;

function PlanDialog(props: { uses: ExposedSecret[]; warning?: string; reload(): void; onClose(): void }) {
  const { data: plan } = useLoad("plan", async (signal) => {
    const planned: PlannedRotation[] = [];
    await forEachConcurrently(
      [...new Set(props.uses.map((use) => use.path))],
      async (path) => {
        const uses = props.uses.filter((use) => use.path === path);
        planned.push(await planRotation(path, uses, signal));
      },
      CONCURRENCY,
      signal,
    );
    return planned
      .map((step) => ({ ...step, detail: describeStep(step, planned) }))
      .sort((a, b) => Number(b.rotates) - Number(a.rotates) || a.path.localeCompare(b.path));
  });
  const steps = plan?.filter((each) => each.rotates) ?? [];
  const run = async (_: Params, work: Work) => {
    const problems: string[] = [];
    let rotated = 0;
    const carryOut = async (step: PlannedRotation) => {
      const { path } = step;
      await takeOver(step).catch((error: Error) =>
        problems.push(`Derived keys not taken over: ${path}: ${error.message}`),
      );
      try {
        const done = await rotate(path, true, work.signal);
        rotated++;
        problems.push(...leftUndone(done, true).map((warning) => `${path}: ${warning}`));
      } catch (error) {
        const isOpen = error instanceof Stopped || isOutcomeUnknown(error);
        problems.push(`${isOpen ? "Outcome unknown" : "Not rotated"}: ${path}: ${(error as Error).message}`);
      }
    };
    const stopped = await work.each(steps, carryOut, CONCURRENCY).then(
      () => [],
      (error: Error) => [error.message],
    );
    const skipped = (plan?.length ?? 0) - steps.length;
    announceOutcome({
      title: `Rotated ${rotated} of ${count(steps.length, "secret")}`,
      warnings: [
        ...stopped,
        ...problems.sort(),
        ...(skipped > 0 ? [`skipped as planned: ${count(skipped, "exposed secret")}`] : []),
      ],
    });
    props.reload();
  };
  return (
    <ActionDialog
      title="Rotate exposed secrets?"
      submit={steps.length > 0 && "Rotate"}
      stop="Stop"
      danger
      run={run}
      onClose={props.onClose}
    >
      {props.warning && <Notice tone="warning">{props.warning}</Notice>}
      {plan ? (
        <>
          <p>
            This rotates {steps.length} of {count(plan.length, "exposed secret")}.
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
  return (
    <>
      {isAdministrator && exposed.length > 0 && (
        <div class="row">
          <button type="button" onClick={() => setOpen(true)}>
            Rotate exposed secrets
          </button>
        </div>
      )}
      {isOpen && <PlanDialog uses={exposed} warning={warning} reload={reload} onClose={() => setOpen(false)} />}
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
