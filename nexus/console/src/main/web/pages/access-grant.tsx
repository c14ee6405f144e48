import { useId, useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Checkbox, Input, Select } from "../components/forms";
import { Facts } from "../components/layout";
import { Notes, Notice } from "../components/states";
import { Subject } from "../components/subject";
import { TimeLimit } from "../components/time-limit";
import { announce } from "../lib/announce";
import { api, type Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { fromReadable } from "../lib/ids";
import { useLoad } from "../lib/load";
import { type Params, refresh } from "../lib/route";
import { suggestSubjects } from "../lib/subjects";
import { showSpaces } from "../lib/text";
import { fromInput, iso, toSeconds } from "../lib/time";

type Level = Schema["GrantAccessRequest"]["level"];
type GrantResult = Schema["GrantAccessResponse"] & { level: Level };

/** The levels of AccessLevel.java that apply to secrets. */
const LEVELS: [Level, string][] = [
  ["reader", "Read and list"],
  ["proposer", "Only write new versions, for someone else to review and promote"],
  ["editor", "Read, list, change, delete and undelete, but not destroy"],
  ["owner", "Also configure and permanently destroy"],
  ["rotator", "Also carry out rotations; for the rotation controller"],
];

export function GrantDialog(props: { path: string; suggested?: Params; onClose(): void }) {
  const { path, suggested } = props;
  const caller = useCaller();
  const id = useId();
  const suggestions = useLoad(path, (signal) => suggestSubjects(caller, path, signal));
  const [level, setLevel] = useState(LEVELS.find(([name]) => name === suggested?.level)?.[0] ?? "reader");
  // A rotator also gets the tenant's folder of pending values, which is outside the scope of a folder's pilot.
  const levels = LEVELS.filter(([name]) => name !== "rotator" || !caller.folder || caller.isAdministrator);
  const grant = async (values: Params) => {
    const limit = toLimit(values);
    const request = { subject: fromReadable(values.subject?.trim() ?? ""), path, level, ...limit };
    const result = await (limit.timeLimit ? api.grantLimitedAccess : api.grantAccess)(request);
    announce(<GrantNotice {...result} level={level} />);
    refresh();
  };
  return (
    <ActionDialog title={`Give access to ${showSpaces(path)}`} submit="Give access" run={grant} onClose={props.onClose}>
      {path.endsWith("/") && <p>This covers everything in the folder and its subfolders, now and later.</p>}
      <Input
        label="Who"
        name="subject"
        defaultValue={suggested?.subject}
        list={`${id}-known`}
        aria-describedby={`${id}-examples`}
        required
      />
      <datalist id={`${id}-known`}>
        {suggestions.data?.map((subject) => (
          <option key={subject} value={subject} />
        ))}
      </datalist>
      <div id={`${id}-examples`}>
        <Facts
          facts={{
            "A person": (
              <Example text="ann@example.org" hint="or sso:ann@example.org; with a certificate, person:ann" />
            ),
            "A team": <Example text="group:sso:payments" hint="issuer and group" />,
            "A pod": <Example text="serviceaccount:shop:web" hint="namespace and service account" />,
            "A CI job": <Example text="github:acme/shop" hint="issuer, and GitHub or GitLab project; any branch" />,
            "A login role": <Example text="role:github:deploy" hint="everything that logs in with it" />,
            "A workload": (
              <Example text="spiffe://example.org/shop" hint="exact SPIFFE ID; with a certificate, workload:shop" />
            ),
          }}
        />
      </div>
      <fieldset class="levels">
        <legend>Level</legend>
        {levels.map(([name, description]) => (
          <label key={name}>
            <input type="radio" name="level" checked={name === level} onChange={() => setLevel(name)} />
            <strong>{name}</strong> <span>{description}</span>
          </label>
        ))}
      </fieldset>
      <LimitFields />
    </ActionDialog>
  );
}

const LIMITS = { "": "Always", for: "For a time", until: "Until a date", onDemand: "Only on demand" };

function LimitFields() {
  const [limit, setLimit] = useState("");
  return (
    <>
      <Select
        label="When"
        name="limit"
        options={LIMITS}
        value={limit}
        onChange={(event) => setLimit(event.currentTarget.value)}
      />
      {limit === "" && <Checkbox label="Make a temporary or on-demand grant permanent" name="permanent" />}
      {limit === "for" && <Input label="Duration" name="duration" placeholder="8h or 14d" required />}
      {limit === "until" && <Input label="End (UTC)" name="until" type="datetime-local" required />}
      {limit === "onDemand" && (
        <Input label="Each member can start it for at most" name="duration" placeholder="30m or 1h" required />
      )}
      {limit !== "" && <Input label="Reason (optional)" name="reason" wide />}
    </>
  );
}

function toLimit(values: Params): Partial<Schema["GrantAccessRequest"]> {
  const { duration = "", until = "", reason } = values;
  switch (values.limit) {
    case "for":
      return { forSeconds: toSeconds(duration.trim()), timeLimit: { reason } };
    case "until":
      return { timeLimit: { until: iso(fromInput(until)), reason } };
    case "onDemand":
      return { timeLimit: { onDemandSeconds: toSeconds(duration.trim()), reason } };
    default:
      return { permanent: Boolean(values.permanent) };
  }
}

function Example({ text, hint }: { text: string; hint: string }) {
  return (
    <>
      <code>{text}</code> <span class="muted">({hint})</span>
    </>
  );
}

function GrantNotice({ subject, level, changed, previousLevel, reach, notes, policy }: GrantResult) {
  return (
    <>
      <Notice tone="good" title={changed ? "Access granted" : "This grant already exists"}>
        <Subject subject={subject} /> {policy.timeLimit?.onDemandSeconds ? "can become" : "is"} {level} of {reach}.
        {previousLevel && previousLevel !== level && ` This replaces the level ${previousLevel}.`}
        <TimeLimit limit={policy.timeLimit} />
      </Notice>
      <Notes notes={notes} />
    </>
  );
}
