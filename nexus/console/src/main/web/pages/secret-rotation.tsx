import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Checkbox } from "../components/forms";
import { Facts, Panel } from "../components/layout";
import { Notice } from "../components/states";
import { Time } from "../components/values";
import type { Work } from "../lib/action";
import { api, type Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { useLoad } from "../lib/load";
import { leftUndone, rotate } from "../lib/rotation";
import type { Params } from "../lib/route";
import { sentence } from "../lib/text";
import { duration } from "../lib/time";
import { Copies, Credentials, DerivedKeys, Holders, LoginTest, RotationState } from "./rotation-status";
import type { SecretProps } from "./secret-context";

function RevocationWarnings({ rotation }: { rotation: Schema["Rotation"] }) {
  const { data, error } = useLoad(rotation.path, (signal) => api.impact({ path: rotation.path }, { signal }));
  if (error) return <p>Its copies and derived keys could not be checked: {(error as Error).message}.</p>;
  if (!data) return <p>Searching for copies of the credential…</p>;
  // A node that is not upgraded yet does not describe them.
  if (!data.effects && (data.incomplete || [data.copies, data.stalledKeys, data.syncedPaths].flat().length > 0)) {
    return <p>It may have copies or derived keys that stop working. To list them, run 'spike secret rotation get'.</p>;
  }
  return (
    <>
      {data.effects?.map((phrase) => (
        <p key={phrase}>Invalidating the credential {phrase}.</p>
      ))}
    </>
  );
}

export function SecretRotation({ rotation, ...secret }: SecretProps & { rotation: Schema["Rotation"] }) {
  const { seesAudit } = useCaller();
  const { path, rule, state, rotatedAt, nextAttempt, error, oldestValidVersion, verification } = rotation;
  const [isOpen, setOpen] = useState(false);
  const run = async (values: Params, { signal }: Work) => {
    const done = await rotate(path, Boolean(values.revoke), signal, Boolean(values.ignoreWindow));
    secret.onChanged({
      title: `Rotated to version ${done.version}`,
      warnings: leftUndone(done, Boolean(values.revoke)),
    });
  };
  const button = state !== "paused" && secret.details.currentVersion > 0 && secret.capabilities.may("secret terms") && (
    <button type="button" onClick={() => setOpen(true)}>
      Rotate now
    </button>
  );
  return (
    <Panel title="Rotation" actions={button}>
      {verification?.warnings?.map((warning) => (
        <Notice key={warning} tone="warning">
          {sentence(warning)}
        </Notice>
      ))}
      <Facts
        facts={{
          State: <RotationState rotation={rotation} />,
          "Last error": error,
          "Login test (UTC)": rule.target && <LoginTest rotation={rotation} />,
          Target: rule.target ?? "Generated values",
          Keys: rule.keys.join(", "),
          "Derived keys": Boolean(rule.derivedKeys?.length) && <DerivedKeys rotation={rotation} />,
          Interval: rule.everySeconds ? duration(rule.everySeconds) : "",
          "Maintenance window": rule.window,
          "Last rotation (UTC)": rotatedAt && <Time value={rotatedAt} />,
          "Next attempt (UTC)": nextAttempt ? <Time value={nextAttempt} /> : "On request",
          Credentials: rule.target && <Credentials rotation={rotation} details={secret.details} />,
          "Previous version held by": oldestValidVersion > 0 && seesAudit && !secret.asOf && (
            <Holders rotation={rotation} />
          ),
          "Unmanaged copies": !secret.asOf && <Copies path={path} version={secret.details.currentVersion} />,
        }}
      />
      {isOpen && (
        <ActionDialog
          title="Rotate this secret?"
          submit="Rotate"
          stop="Stop waiting"
          run={run}
          onClose={() => setOpen(false)}
        >
          <p>The rotation controller writes a new version, without waiting for readers of older ones.</p>
          {rule.target ? (
            <Checkbox label="Also invalidate the current credential, as after a leak" name="revoke" />
          ) : (
            <p>The rule has no target, so nothing is revoked.</p>
          )}
          {rule.target && <RevocationWarnings rotation={rotation} />}
          {rule.window && (
            <Checkbox label={`Also outside the maintenance window, ${rule.window}`} name="ignoreWindow" />
          )}
        </ActionDialog>
      )}
    </Panel>
  );
}
