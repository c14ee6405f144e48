import { useState } from "preact/hooks";
import { focusHeading, Panel } from "../components/layout";
import { Empty, Failure } from "../components/states";
import { Table } from "../components/tables";
import { api, type Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { type Member, members, toText } from "../lib/json";
import { useAction } from "../lib/load";
import { asOfHeader } from "../lib/time";
import { SecretEditor } from "./secret-editor";

/** The only place that shows values. It reads them on a click, and forgets them when they are hidden. */
export function SecretValues(props: {
  details: Schema["SecretDetails"];
  /** 0 if none is live. */
  version: number;
  asOf?: string;
  onWritten(written: Schema["WriteSecretAnswer"]): void;
}) {
  const { details, version, asOf } = props;
  const { isAuditor } = useCaller();
  const [revealed, setRevealed] = useState<Member[]>();
  const [editing, setEditing] = useState(false);
  const [copied, setCopied] = useState<string>();
  const action = useAction();
  const title = version ? `Values of version ${version}` : "Values";
  const reveal = async () => setRevealed(members(await api.read(details.path, version, { asOf: asOfHeader(asOf) })));
  const copy = async ([key, json]: Member) => {
    await navigator.clipboard.writeText(toText(json));
    setCopied(key);
  };

  if (isAuditor) {
    return (
      <Panel title={title}>
        <Empty>Auditors cannot read values.</Empty>
      </Panel>
    );
  }
  if (editing) {
    return (
      <Panel title="New version">
        <SecretEditor
          initial={revealed ?? []}
          onCancel={() => {
            setEditing(false);
            focusHeading();
          }}
          save={async (data) => props.onWritten(await api.write(details.path, data, version))}
        />
      </Panel>
    );
  }
  const keys = details.versions.find((each) => each.version === version)?.keys ?? [];
  const actions = (
    <>
      {version > 0 && (
        <button type="button" onClick={() => (revealed ? setRevealed(undefined) : action.run(reveal))}>
          {revealed ? "Hide" : "Reveal"}
        </button>
      )}
      {!asOf && version === details.currentVersion && (revealed || !version) && (
        <button type="button" onClick={() => setEditing(true)}>
          Edit
        </button>
      )}
    </>
  );
  return (
    <Panel title={title} actions={actions}>
      <Failure error={action.error} />
      {revealed ? (
        <Table
          rows={revealed}
          empty="This version has no values."
          columns={{
            Key: ([key]) => <code>{key}</code>,
            Value: ([, json]) => <pre>{toText(json)}</pre>,
            Actions: (member) => (
              <button type="button" onClick={() => action.run(() => copy(member))}>
                {copied === member[0] ? "Copied" : "Copy"}
                <span class="hidden-label"> {member[0]}</span>
              </button>
            ),
          }}
        />
      ) : (
        <>
          <Table
            rows={keys}
            empty={version ? "No keys are visible." : "There is no current version."}
            columns={{ Key: (key) => <code>{key}</code>, Value: () => <span class="muted">Hidden</span> }}
          />
          {version > 0 && <p class="muted">Reveal the values to see or edit them. The audit log records a read.</p>}
        </>
      )}
    </Panel>
  );
}
