import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Checkbox } from "../components/forms";
import { Badge, Facts, Panel } from "../components/layout";
import { Failure } from "../components/states";
import { Identity, Time } from "../components/values";
import { api, type Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { useLoad } from "../lib/load";
import { needsAttention, rotate } from "../lib/rotation";
import type { Params } from "../lib/route";
import type { SecretProps } from "./secret-context";

export function SecretRotation({ rotation, ...secret }: SecretProps & { rotation: Schema["Rotation"] }) {
  const { seesAudit } = useCaller();
  const { path, rule, state, rotatedAt, nextAttempt, error, oldestValidVersion } = rotation;
  const [isOpen, setOpen] = useState(false);
  const run = async (values: Params) => {
    const version = await rotate(path, Boolean(values.revoke)).finally(secret.reload);
    secret.onChanged({ title: `Rotated to version ${version}` });
  };
  const button = state !== "paused" && secret.capabilities.may("secret terms") && (
    <button type="button" onClick={() => setOpen(true)}>
      Rotate now
    </button>
  );
  return (
    <Panel title="Rotation" actions={button}>
      <Facts
        facts={{
          State: <Badge tone={needsAttention(rotation) ? "warning" : undefined}>{state}</Badge>,
          "Last error": error,
          Target: rule.target ?? "Generated values",
          Keys: rule.keys.join(", "),
          "Last rotation (UTC)": rotatedAt && <Time value={rotatedAt} />,
          "Next attempt (UTC)": nextAttempt ? <Time value={nextAttempt} /> : "On request",
          "Still valid": oldestValidVersion > 0 && `From version ${oldestValidVersion}`,
          "Previous version held by": oldestValidVersion > 0 && seesAudit && !secret.asOf && (
            <Holders rotation={rotation} />
          ),
        }}
      />
      {isOpen && (
        <ActionDialog title="Rotate this secret?" submit="Rotate" run={run} onClose={() => setOpen(false)}>
          <p>The rotation controller writes a new version, without waiting for holders of older ones.</p>
          <Checkbox label="Also invalidate the current credential, as after a leak" name="revoke" />
        </ActionDialog>
      )}
    </Panel>
  );
}

function Holders({ rotation: { path, version } }: { rotation: Schema["Rotation"] }) {
  const { data, error } = useLoad([path, version], (signal) => api.holders({ path }, { signal }));
  return (
    <>
      <Failure error={error} />
      {data?.holders.map(({ actor }) => (
        <div key={actor}>
          <Identity id={actor} />
        </div>
      ))}
      {data?.incomplete ? "Some reads may be missing from the audit log" : data?.holders.length === 0 && "Nobody"}
    </>
  );
}
