import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Badge, Panel } from "../components/layout";
import { announceOutcome, Failure, Loading, Notice } from "../components/states";
import { Table } from "../components/tables";
import { SecretLink } from "../components/values";
import { Stopped, type Work } from "../lib/action";
import { api, type Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { isOutcomeUnknown } from "../lib/http";
import { useLoad } from "../lib/load";
import { leftUndone, needsAttention, rotate } from "../lib/rotation";
import type { Params } from "../lib/route";
import { count } from "../lib/text";
import { RotationState } from "./rotation-status";

const CONCURRENCY = 4;

type Step = Schema["RotationPlanStep"];
type Props = Pick<Schema["RotationPlanRequest"], "uses" | "items"> & { warning?: string; reload(): void };

/** Makes the caller the author of the derived keys that the plan has shown. */
async function takeOver({ path, rule, takeover }: Step): Promise<void> {
  if (!takeover) return;
  const { rotation } = await api.metadata({ path });
  if (JSON.stringify(rotation?.rule) !== JSON.stringify(rule)) throw new Error("its rule has changed since the plan");
  await api.setRotation({ path, rule: takeover });
}

export function RotationDialog({ uses, items, ...props }: Props & { onClose(): void }) {
  const { data: plan, error } = useLoad("plan", async (signal) => {
    const planned: Step[] = [];
    let after: string | undefined;
    do {
      const page = await api.rotationPlan({ uses, items, after }, { signal });
      planned.push(...page.steps);
      after = page.next;
    } while (after);
    return planned.sort((a, b) => Number(!a.rule) - Number(!b.rule));
  });
  const steps = plan?.filter((each) => each.rule) ?? [];
  const run = async (_: Params, work: Work) => {
    const problems: string[] = [];
    let rotated = 0;
    const carryOut = async (step: Step) => {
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
              Action: ({ rule }) => (rule ? <Badge tone="warning">rotate</Badge> : <Badge>skip</Badge>),
              Detail: ({ detail }) => detail,
            }}
          />
          {plan.some((step) => step.unmanaged) && (
            <p class="muted">Without a rule, replace a key at its provider or database, and then store the new one.</p>
          )}
        </>
      ) : (
        !error && <Loading>Reading the rotation rules…</Loading>
      )}
      <Failure error={error} />
    </ActionDialog>
  );
}

/** Rotates the secrets whose rule changes an exposed key. */
export function RotateExposed(props: Props) {
  const { isAdministrator } = useCaller();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      {isAdministrator && Boolean(props.uses?.length || props.items?.length) && (
        <div class="row">
          <button type="button" onClick={() => setOpen(true)}>
            Rotate exposed secrets
          </button>
        </div>
      )}
      {isOpen && <RotationDialog {...props} onClose={() => setOpen(false)} />}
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
