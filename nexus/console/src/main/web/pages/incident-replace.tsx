import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Checkbox, TextArea } from "../components/forms";
import { announceOutcome, Failure, Loading, Notice } from "../components/states";
import { RowButton, wrappable } from "../components/values";
import type { Work } from "../lib/action";
import { api, type Schema } from "../lib/api";
import { awaitScan, type Item } from "../lib/incidents";
import { useLoad } from "../lib/load";
import type { Params } from "../lib/route";
import { count, sentence } from "../lib/text";

type Plan = Schema["RewritePlan"];
type Edit = Schema["RewritePlanEdit"];

const placeOf = ({ planned }: Edit) => JSON.stringify(planned.place);
/** A choice does not carry over to another version, or to another doubt. */
const keyOf = (edit: Edit) => `${placeOf(edit)} ${edit.doubt}`;

function Details({ edit: { planned, obstacle, doubt } }: { edit: Edit }) {
  return (
    <>
      {obstacle && <Notice tone="warning">Cannot be written: {obstacle}.</Notice>}
      {doubt && <Notice tone="warning">Check its writer and readers before you select it: {doubt}.</Notice>}
      <div class="muted">Writer: {planned.writer}</div>
      <div class="muted">Readers: {planned.readers.join(", ")}</div>
    </>
  );
}

/** Shows the server's plan for one credential, and writes the places that the user selects. */
export function ReplaceDialog(props: { id: string; item: Item; rotated: boolean; reload(): void; onClose(): void }) {
  const { id, item } = props;
  const [rotated, setRotated] = useState(props.rotated);
  const [rule, setRule] = useState<string[]>([]);
  const [newer, setNewer] = useState<Plan>();
  const [choices, setChoices] = useState<Record<string, boolean>>({});
  const request = async (more: Partial<Schema["RewritePlanRequest"]>, signal?: AbortSignal) => {
    const { plan } = await awaitScan(
      api.rewritePlan,
      { id, credential: item.id, rotated, places: rule, ...more },
      signal,
    );
    if (!plan) throw new Error("the scan returned no plan; retry");
    return plan;
  };
  const first = useLoad([rule, rotated], (signal) => request({}, signal));
  const plan = newer ?? first.last;
  const isChosen = (edit: Edit) => !edit.obstacle && (choices[keyOf(edit)] ?? !edit.doubt);
  const chosen = plan?.rejection ? [] : (plan?.edits.filter(isChosen) ?? []);
  const restart = (source: string[], isRotated: boolean) => {
    setRule(source);
    setRotated(isRotated);
    setNewer(undefined);
  };
  const run = async ({ value }: Params, work: Work) => {
    // A retry resumes the plan that the user has reviewed.
    setNewer(plan);
    const places = [...rule, ...chosen.filter((edit) => edit.doubt).map((edit) => edit.label)];
    const {
      edits,
      rejection,
      writes = [],
    } = await request({ value, places, reviewed: chosen.map((edit) => edit.planned) });
    if (rejection) throw new Error(rejection);
    const blocked = edits.filter((now) => now.obstacle || now.doubt);
    const omitted = plan?.edits.filter((edit) => !isChosen(edit)).map(placeOf);
    const stopped = blocked.find((edit) => !omitted?.includes(placeOf(edit)));
    if (stopped) {
      setNewer(await request({ value }));
      throw new Error(
        `nothing was written, because of ${stopped.label}: ${stopped.obstacle || stopped.doubt}; review the places`,
      );
    }
    const warnings = blocked.map(({ label }) => `the old value is still in ${label}`);
    await work
      .each(writes, async ({ path, data, cas }) => {
        const { warning } = await api.write(path, data, cas);
        if (warning) warnings.push(`${path}: ${warning}`);
      })
      .finally(props.reload);
    announceOutcome({ title: `Replaced ${item.name} in ${count(chosen.length, "place")}`, warnings });
  };
  return (
    <ActionDialog
      title={rotated ? `Update the copies of ${item.name}` : `Replace ${item.name}`}
      submit={Boolean(plan?.edits.some((edit) => !edit.obstacle)) && (rotated ? "Update" : "Replace")}
      disabled={chosen.length === 0}
      run={run}
      onClose={props.onClose}
    >
      {!plan && !first.error && <Loading>Finding its places…</Loading>}
      {!plan && <Failure error={first.error} />}
      {plan?.rejection && <Notice tone="warning">{sentence(plan.rejection)}</Notice>}
      {plan?.rejection && rotated && (
        <div class="row">
          <button type="button" onClick={() => restart([], false)}>
            Enter a new value instead
          </button>
        </div>
      )}
      {plan?.source && !plan.rejection && (
        <p>
          The selected places get the value that a rotation has stored in <code>{wrappable(plan.source)}</code>.
        </p>
      )}
      {plan && !rotated && (
        <>
          <p>
            Create a new credential at its provider, and enter only the password, token or key here. Where it is part of
            a URL, you can paste the whole URL. If an earlier attempt was interrupted, enter the same value again.
            Revoke the old one once applications have the new one.
          </p>
          <TextArea label="New value" name="value" rows={2} required />
        </>
      )}
      {plan?.edits.length === 0 && <p>No secret that you may read has the old value any more.</p>}
      <ul class="places">
        {plan?.rules?.map((edit) => (
          <li key={edit.label}>
            <code>{wrappable(edit.label)}</code>{" "}
            <RowButton label="Follow this rule" of={edit.label} onClick={() => restart([edit.label], true)} />
            <Details edit={edit} />
          </li>
        ))}
        {!plan?.rejection &&
          plan?.edits.map((edit) => (
            <li key={keyOf(edit)}>
              <Checkbox
                label={edit.syntax ? `${edit.label} (${edit.syntax})` : edit.label}
                checked={isChosen(edit)}
                disabled={Boolean(edit.obstacle)}
                onChange={({ currentTarget }) => setChoices({ ...choices, [keyOf(edit)]: currentTarget.checked })}
              />
              <Details edit={edit} />
            </li>
          ))}
      </ul>
    </ActionDialog>
  );
}
