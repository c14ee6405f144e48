import { useState } from "preact/hooks";
import { Checkbox, Form, Input, TextArea } from "../components/forms";
import { Badge, Heading, Panel } from "../components/layout";
import { LastLoaded } from "../components/states";
import { CursorTable } from "../components/tables";
import { TimeLimit } from "../components/time-limit";
import { Identity, Time } from "../components/values";
import { api, type Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { useLoad } from "../lib/load";
import { navigate, type Route } from "../lib/route";
import { UNSAVED, useLeaveGuard } from "../lib/unsaved";
import { type Change, type Draft, Review } from "./policy-review";

const PERMISSIONS: Draft["permissions"] = [
  "read",
  "get",
  "metadata",
  "list",
  "put",
  "delete",
  "undelete",
  "write",
  "execute",
  "super",
];

export function PolicyPage({ route }: { route: Route }) {
  const { name } = route.params;
  return (
    <>
      <Heading title={name ? "Policy" : "New policy"}>{name && `Policy ${name}`}</Heading>
      {name ? <ExistingPolicy key={name} name={name} /> : <Editor />}
    </>
  );
}

function ExistingPolicy({ name }: { name: string }) {
  const load = useLoad(name, (signal) => api.policy({ id: name }, { signal }));
  return (
    <>
      <LastLoaded load={load}>{(policy) => <Editor stored={policy} />}</LastLoaded>
      <Panel title="History">
        <CursorTable
          input={name}
          fetch={async (after, _limit, signal) => {
            const { changes, next } = await api.policyHistory({ name, from: Number(after) }, { signal });
            return { items: changes, next: next ? String(next) : "" };
          }}
          empty="No changes are recorded."
          columns={{
            Version: (change) => change.version,
            Change: (change) => (change.deleted ? <Badge tone="warning">deleted</Badge> : "Written"),
            "Time (UTC)": (change) => <Time value={change.time} />,
            By: (change) => <Identity id={change.actor} />,
          }}
        />
      </Panel>
    </>
  );
}

function withExclusions(draft: Draft, lines: string): Draft {
  const excludePatterns = lines.split("\n").filter((line) => line !== "");
  return excludePatterns.length > 0 ? { ...draft, excludePatterns } : { ...draft, removeExclusions: true };
}

function Editor({ stored }: { stored?: Schema["PolicyDetails"] }) {
  const [draft, setDraft] = useState<Draft>({
    name: stored?.name ?? "",
    spiffeidPattern: stored?.spiffiedPattern ?? "",
    pathPattern: stored?.pathPattern ?? "",
    permissions: PERMISSIONS.filter((permission) => stored?.permissions?.includes(permission)),
    timeLimit: stored?.timeLimit,
  });
  const [exclusions, setExclusions] = useState(stored?.excludePatterns?.join("\n") ?? "");
  const { may } = useCaller();
  const [change, setChange] = useState<Change>();
  // The draft stays based on this version, even if a newer one is loaded.
  const [cas] = useState(stored?.version ?? 0);
  const guard = useLeaveGuard();
  const onInput = () => {
    guard.current = UNSAVED;
  };
  const onSaved = () => {
    guard.current = "";
    navigate("policies");
  };
  const edit = (fields: Partial<Draft>) => {
    setDraft({ ...draft, ...fields });
    // Only what was simulated can be saved.
    setChange(undefined);
  };
  const field = (name: "name" | "spiffeidPattern" | "pathPattern") => ({
    required: true,
    class: "mono",
    value: draft[name],
    onInput: (event: { currentTarget: HTMLInputElement }) => edit({ [name]: event.currentTarget.value }),
  });
  const toggle = (toggled: string) =>
    edit({ permissions: PERMISSIONS.filter((each) => draft.permissions.includes(each) !== (each === toggled)) });
  return (
    <>
      <Panel title="Rule">
        <TimeLimit limit={draft.timeLimit} />
        <Form class="stack" onInput={onInput} onSubmit={() => setChange({ put: withExclusions(draft, exclusions) })}>
          {!stored && <Input label="Name" {...field("name")} />}
          <Input
            label="Identities (RE2 pattern)"
            placeholder="^spiffe://example\.org/workload/shop$ or group:sso:payments"
            {...field("spiffeidPattern")}
          />
          <Input label="Paths (RE2 pattern)" placeholder="^shop/.*$" {...field("pathPattern")} />
          <TextArea
            label="Exclusions (one RE2 pattern per line)"
            placeholder="^shop/admin/.*$"
            rows={3}
            value={exclusions}
            onInput={(event) => {
              setExclusions(event.currentTarget.value);
              setChange(undefined);
            }}
          />
          <fieldset>
            <legend>Permissions</legend>
            {PERMISSIONS.map((each) => (
              <Checkbox
                key={each}
                label={each}
                checked={draft.permissions.includes(each)}
                onChange={() => toggle(each)}
              />
            ))}
          </fieldset>
          <div class="row">
            {may("policy put") && <button type="submit">Simulate change</button>}
            {stored && may("policy delete") && (
              <button type="button" onClick={() => setChange({ delete: stored.name })}>
                Simulate deletion
              </button>
            )}
          </div>
        </Form>
      </Panel>
      {change && (
        <Review
          key={JSON.stringify(change)}
          change={change}
          cas={cas}
          onSaved={onSaved}
          onCancel={() => setChange(undefined)}
        />
      )}
    </>
  );
}
