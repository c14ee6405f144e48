import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Input } from "../components/forms";
import { Notice } from "../components/states";
import { api } from "../lib/api";
import { tenantRoot } from "../lib/paths";
import type { Params } from "../lib/route";
import { DAY, period } from "../lib/time";
import type { SecretDialogProps } from "./secret-context";

/** The API takes the path inside the tenant, and an empty one for the rule's own secret. */
function derivedPath(source: string, path = ""): string {
  if (path === "" || path === source) return "";
  const [root = "", other = ""] = [source, path].map(tenantRoot);
  if (root !== other || path === root)
    throw new Error(`${path} is not a secret in the tenant of this one; enter its full path`);
  return path.slice(root.length);
}

/** Has the defaults of the CLI's RotationSet. */
export function RuleDialog({ details: { path }, onChanged, onClose }: SecretDialogProps) {
  const [target, setTarget] = useState("");
  const [rows, setRows] = useState<number[]>([]);
  const run = async (fields: Params) => {
    const { keys = "", userKey = "username", length, every, window } = fields;
    const millis = every ? period(every) : 0;
    const rule = {
      target,
      keys: (keys || "password").split(",").map((key) => key.trim()),
      userKey,
      length: Number(length),
      everySeconds: millis / 1000,
      maxWaitSeconds: Math.min(millis || DAY, DAY) / 1000,
      window: window || undefined,
      derivedKeys: rows.map((row) => ({
        path: derivedPath(path, fields[`path${row}`]),
        key: fields[`key${row}`] ?? "",
        template: fields[`template${row}`] ?? "",
      })),
    };
    if ((await api.metadata({ path })).rotation)
      throw new Error("the secret has a rule now, from your earlier attempt or from someone else; cancel to see it");
    await api.setRotation({ path, rule });
    onChanged({ title: "Added the rotation rule" });
  };
  return (
    <ActionDialog title="Add a rotation rule" submit="Add rule" run={run} onClose={onClose}>
      <Input
        label="Target in the controller's file"
        value={target}
        onInput={(event) => setTarget(event.currentTarget.value)}
      />
      {!target && (
        <Notice tone="info">
          Without a target, a rotation stores random text and revokes nothing. A database password or a provider's key
          needs one.
        </Notice>
      )}
      <div class="filters">
        <Input
          label="Keys to rotate, comma-separated"
          name="keys"
          required={!target}
          placeholder={target && "password"}
        />
        {target && <Input label="Key with the user" name="userKey" required defaultValue="username" />}
        <Input label="Length" name="length" type="number" required defaultValue="32" />
      </div>
      <Input label="Interval, such as 30d or 12h" name="every" placeholder="Only on request" />
      <Input
        label="Maintenance window, such as Sat,Sun 02:00-04:00 Europe/Berlin"
        name="window"
        placeholder="Any time"
      />
      {rows.map((row, index) => (
        <fieldset key={row} class="filters" aria-label={`Derived key ${index + 1}`}>
          <Input label="Key" name={`key${row}`} required />
          <Input label="In secret" name={`path${row}`} placeholder="This one" />
          <Input
            label="Template"
            name={`template${row}`}
            wide
            required
            placeholder="postgres://app:{{password|url}}@db/shop"
          />
          <button type="button" onClick={() => setRows(rows.filter((each) => each !== row))}>
            Remove
          </button>
        </fieldset>
      ))}
      <div class="row">
        <button type="button" onClick={() => setRows([...rows, Math.max(0, ...rows) + 1])}>
          Add derived key
        </button>
      </div>
    </ActionDialog>
  );
}
