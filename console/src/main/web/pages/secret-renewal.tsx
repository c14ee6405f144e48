import { useState } from "preact/hooks";
import { Input } from "../components/forms";
import { focusHeading, Panel } from "../components/layout";
import { Empty, Failure } from "../components/states";
import { api, type Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { type Member, members } from "../lib/json";
import { useAction } from "../lib/load";
import { fromInput, iso, toInput } from "../lib/time";
import { invalidity } from "../lib/validity";
import { SecretEditor } from "./secret-editor";

type OnWritten = (written: Schema["WriteSecretAnswer"]) => void;

interface Current {
  secret: Schema["SecretInfo"];
  values: Member[];
}

/** Takes the place of the values while a secret is outside its validity period. */
export function SecretRenewal(props: { details: Schema["SecretDetails"]; asOf?: string; onWritten: OnWritten }) {
  const { path, currentVersion } = props.details;
  const { isAuditor } = useCaller();
  const [current, setCurrent] = useState<Current>();
  const action = useAction();
  const edit = async () => {
    const { secret, data } = currentVersion
      ? await api.readIgnoringValidity(path)
      : { ...(await api.metadata({ path })), data: "null" };
    setCurrent({ secret, values: members(data) });
  };
  const close = () => {
    setCurrent(undefined);
    focusHeading();
  };
  if (current) {
    const onWritten: OnWritten = (written) => {
      close();
      props.onWritten(written);
    };
    return (
      <Panel title="New version">
        <Editor {...current} onWritten={onWritten} onCancel={close} />
      </Panel>
    );
  }
  const button = !isAuditor && !props.asOf && (
    <button type="button" aria-disabled={action.busy} onClick={() => action.run(edit)}>
      Reveal and edit
    </button>
  );
  return (
    <Panel title="Values" actions={button}>
      <Failure error={action.error} />
      <Empty>Clients cannot read the values outside the validity period.</Empty>
      {button && <p class="muted">Editing needs the write permission. The audit log records a read.</p>}
    </Panel>
  );
}

function toField(time?: string | null): string {
  return time ? toInput(Date.parse(time)) : "";
}

/** An unchanged field keeps the stored time, which may have a fraction of a second. */
function fromField(text: string, stored?: string | null): string | undefined {
  if (!text) return undefined;
  return stored && fromInput(text) === fromInput(toField(stored)) ? stored : iso(fromInput(text));
}

function Editor({ secret, values, onWritten, onCancel }: Current & { onWritten: OnWritten; onCancel(): void }) {
  const stored = secret.attributes;
  const [from, setFrom] = useState(toField(stored.notBefore));
  const [until, setUntil] = useState(toField(stored.expirationDate));
  const save = async (data: string) => {
    const notBefore = fromField(from, stored.notBefore);
    const attributes = { ...stored, notBefore, expirationDate: fromField(until, stored.expirationDate) };
    if (invalidity(attributes) === "expired") {
      throw new Error("the new version would already be expired; set a later 'Valid until', or clear it");
    }
    const written = await api.writeTyped({ path: secret.path, attributes, revision: secret.revision }, data);
    const kept = new Map(members(data));
    const lostKeys = values.map(([key]) => key).filter((key) => !kept.has(key));
    onWritten({ version: written.secret.version, lostKeys, neighbours: [] });
  };
  const time = { type: "datetime-local", step: 1 };
  return (
    <SecretEditor initial={values} save={save} onCancel={onCancel}>
      <fieldset class="filters" aria-label="Validity period">
        <Input label="Valid from (UTC)" {...time} value={from} onInput={(e) => setFrom(e.currentTarget.value)} />
        <Input label="Valid until (UTC)" {...time} value={until} onInput={(e) => setUntil(e.currentTarget.value)} />
      </fieldset>
      <p class="muted">An empty date sets no limit. The dates also apply to earlier versions.</p>
    </SecretEditor>
  );
}
