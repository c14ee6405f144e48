import { useMemo, useState } from "preact/hooks";
import { ActionForm } from "../components/action-dialog";
import { Badge, Panel } from "../components/layout";
import { announceOutcome, Failure, Notice } from "../components/states";
import { Report } from "../components/tables";
import { Identity, Time, wrappable } from "../components/values";
import { api, type Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { ApiError } from "../lib/http";
import { useLoad } from "../lib/load";
import { loadEffects } from "../lib/reports";
import { number, sentence } from "../lib/text";
import { DAY, iso } from "../lib/time";
import { PolicyMatches } from "./policy-matches";

export type Draft = Schema["PutPolicyRequest"];
export type Change = { put: Draft; delete?: never } | { put?: never; delete: string };

/** Shows what a change would do, and then offers to make it. `cas` is the version that was edited; 0 for none. */
export function Review(props: { change: Change; cas: number; onSaved(): void; onCancel(): void }) {
  const { change, cas } = props;
  const { seesAudit, may } = useCaller();
  const since = useMemo(() => iso(Date.now() - 30 * DAY), []);
  const policies = change.put ? [change.put] : [];
  const [matches, setMatches] = useState<Schema["PolicyMatches"]>();
  const effects = useLoad(
    change,
    seesAudit
      ? loadEffects({ policies, deleted: change.put ? [] : [change.delete], since }, ([first]) => setMatches(first))
      : () => Promise.reject(new Error("only those who may read the audit log can simulate a change")),
  );
  const findings = useLoad(change, async (signal) =>
    change.put && may("policy lint") ? (await api.lint({ policies }, { signal })).findings : [],
  );
  const isTaken = useLoad(change, async (signal) => {
    if (!change.put || cas !== 0 || !may("policy get")) return false;
    return api.policy({ id: change.put.name }, { signal }).then(Boolean, () => false);
  });
  const invalid = [effects.error, findings.error].find((error) => error instanceof ApiError && error.status === 400);
  const apply = async () => {
    await (change.put ? api.putPolicy({ ...change.put, cas }) : api.deletePolicy({ id: change.delete, cas }));
    props.onSaved();
    announceOutcome({ title: change.put ? "Saved the policy" : "Deleted the policy" });
  };
  if (isTaken.data) return <Notice tone="bad">A policy with this name exists. Choose another name, or edit it.</Notice>;
  if (invalid) return <Failure error={invalid} />;
  return (
    <>
      {matches && effects.data && <PolicyMatches matches={matches} />}
      <Panel title="Effect on the requests of the last 30 days">
        <Findings findings={findings.data} />
        {!effects.error && <Failure error={findings.error} retry={findings.reload} />}
        <Report
          load={effects}
          select={(all) => all}
          empty="No recorded request would be decided differently. Lists and watches are not simulated."
          columns={{
            Effect: ({ gains }) => <Badge tone={gains ? "warning" : "bad"}>{gains ? "gains" : "loses"} access</Badge>,
            Identity: (effect) => <Identity id={effect.actor} />,
            Operation: (effect) => effect.operation,
            Path: (effect) => <code>{wrappable(effect.path)}</code>,
            Requests: (effect) => number(effect.count),
            "Last (UTC)": (effect) => <Time value={effect.last} />,
          }}
        />
        <ActionForm
          submit={`${change.put ? "Save" : "Delete"} policy${effects.error ? " without a simulation" : ""}`}
          danger={!change.put}
          disabled={effects.loading || findings.loading || isTaken.loading}
          run={apply}
          onClose={props.onCancel}
        />
      </Panel>
    </>
  );
}

function Findings({ findings = [] }: { findings?: Schema["LintAnswer"]["findings"] }) {
  return findings.map(({ rule, text, advice }) => (
    <Notice key={rule + text} tone="warning" title={`Likely mistake: ${rule}`}>
      {advice ? `${sentence(text).slice(0, -1)}; ${advice}` : sentence(text)}
    </Notice>
  ));
}
