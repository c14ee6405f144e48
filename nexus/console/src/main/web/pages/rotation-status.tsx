// What is known about a rotation rule. Nothing that is untested or unknown looks fine.
import { Badge, type Tone } from "../components/layout";
import { Failure, Loading } from "../components/states";
import { OfflineCopy } from "../components/uses";
import { Identity, SecretLink, Time } from "../components/values";
import { api, type Schema } from "../lib/api";
import { useLoad } from "../lib/load";
import { tenantRoot } from "../lib/paths";
import { displayState, needsAttention } from "../lib/rotation";

type Props = { rotation: Schema["Rotation"] };

const LOGINS: Record<Schema["LoginResult"]["outcome"], [Tone, string]> = {
  accepted: ["good", "logged in"],
  rejected: ["bad", "rejected"],
  unreachable: ["warning", "target unreachable"],
  "not-tested": ["warning", "could not be tested"],
};

const CREDENTIALS: Record<Schema["PublishedCredential"]["state"], [Tone, string]> = {
  untested: ["warning", "untested, may work"],
  working: ["warning", "still works"],
  rejected: ["warning", "refused, but connections may be open"],
  revoked: ["good", "revoked"],
  "revoked-unverified": ["warning", "revocation unverified"],
};

export function RotationState({ rotation }: Props) {
  const tone =
    rotation.state === "failed"
      ? "bad"
      : needsAttention(rotation) || rotation.state === "paused"
        ? "warning"
        : undefined;
  return <Badge tone={tone}>{displayState(rotation)}</Badge>;
}

export function LoginTest({ rotation: { verification, state } }: Props) {
  if (!verification) return <>Unknown: tests are not shown for earlier times, or before an upgrade is finalized</>;
  const { login, testedAt } = verification;
  if (!login) return <>Not tested since the last change</>;
  const [tone, text] = LOGINS[login.outcome];
  return (
    <>
      <Badge tone={tone === "good" && state !== "ok" ? undefined : tone}>{text}</Badge> Version {login.version},{" "}
      {testedAt && <Time value={testedAt} />}
    </>
  );
}

export function Credentials({ rotation, details }: Props & { details: Schema["SecretDetails"] }) {
  const { verification, oldestValidVersion } = rotation;
  if (!verification)
    return <>{oldestValidVersion > 0 ? `Those from version ${oldestValidVersion} on may still work` : "Not tested"}</>;
  const { credentials, examinedVersion, restored } = verification;
  return (
    <>
      {credentials.map(({ firstVersion: first, lastVersion: last, user, state }) => {
        const isCurrent = first <= details.currentVersion && details.currentVersion <= last;
        const [tone, text] = isCurrent && state === "working" ? [undefined, "current"] : CREDENTIALS[state];
        return (
          <div key={`${first} ${user}`}>
            {first === last ? `Version ${first}` : `Versions ${first}–${last}`}
            {user && ` (${user})`} <Badge tone={tone}>{text}</Badge>
          </div>
        );
      })}
      {details.versions.some(({ version }) => version > examinedVersion) && (
        <div>
          From version {examinedVersion + 1} on <Badge tone="warning">untested, may work</Badge>
        </div>
      )}
      {restored && <div>Any that the original cluster published after the backup may still work</div>}
    </>
  );
}

export function DerivedKeys({ rotation: { path, rule, verification, error } }: Props) {
  const problem = verification?.derivedError;
  return (
    <>
      {rule.derivedKeys?.map((each) => (
        <div key={`${each.path} ${each.key}`}>
          <code>{each.key}</code> in {each.path ? <SecretLink path={tenantRoot(path) + each.path} /> : "this secret"}:{" "}
          <code>{each.template}</code>
        </div>
      ))}
      {problem && (
        <div>
          <Badge tone="bad">out of date</Badge> {problem !== error && problem}
        </div>
      )}
    </>
  );
}

export function Holders({ rotation: { path, version } }: Props) {
  const { data, error } = useLoad([path, version], (signal) => api.holders({ path }, { signal }));
  return (
    <>
      <Failure error={error} />
      {data?.holders.map(({ actor, path: derived, keptUntil }) => (
        <div key={`${actor} ${derived}`}>
          <Identity id={actor} /> {derived && `through ${derived}`}
          <OfflineCopy until={keptUntil} />
        </div>
      ))}
      {data?.incomplete
        ? "Some reads may be missing from the audit log"
        : data?.holders.length === 0 && "No client of SPIKE"}
    </>
  );
}

export function Copies({ path, version }: { path: string; version: number }) {
  const { data, error } = useLoad([path, version], (signal) => api.copies({ path }, { signal }));
  if (!data) return error ? <Failure error={error} /> : <Loading>Searching…</Loading>;
  return (
    <>
      {data.copies.map((copy) => (
        <div key={`${copy.path} ${copy.key}`}>
          <code>{copy.key}</code> in <SecretLink path={copy.path} />{" "}
          <Badge tone="warning">not updated by rotations</Badge>
        </div>
      ))}
      {data.syncedPaths.map((synced) => (
        <div key={synced}>
          <SecretLink path={synced} /> is synced to Kubernetes <Badge tone="warning">pods unknown</Badge>
        </div>
      ))}
      {data.incomplete
        ? `The search is incomplete: ${data.incomplete}`
        : data.copies.length + data.syncedPaths.length === 0 && "None found in this tenant"}
    </>
  );
}
