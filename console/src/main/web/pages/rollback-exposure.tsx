import { Failure, Gaps, Loading, Notice } from "../components/states";
import { useCaller } from "../lib/caller";
import { toReadable } from "../lib/ids";
import { useLoad } from "../lib/load";
import { loadUses } from "../lib/reports";

const MAX_NAMED = 3;

/** Warns if an identity without access knows a value of the version that is about to become current. */
export function RollbackExposure(props: { path: string; version: number }) {
  return useCaller().seesAudit ? (
    <Exposure {...props} advice="Write new values instead." />
  ) : (
    <p>Only an administrator or auditor can check whether these values are exposed.</p>
  );
}

/** The same for the current version before it is deleted, which removes it from the reports. */
export function DeleteExposure({ path }: { path: string }) {
  const advice =
    "They work until you revoke them where they were issued, and the incident page lists only current values.";
  return useCaller().seesAudit ? <Exposure path={path} advice={advice} /> : null;
}

function Exposure({ path, version, advice }: { path: string; version?: number; advice: string }) {
  const request = { path, copies: true, asCurrent: version };
  const load = useLoad(request, loadUses(request));
  if (load.error) return <Failure error={load.error} retry={load.reload} />;
  if (load.loading) return <Loading>Checking whether these values are exposed…</Loading>;
  const exposed = load.data?.items.filter((use) => use.path === path && use.state === "current" && !use.allowed);
  const actors = [...new Set(exposed?.map((use) => toReadable(use.actor)))];
  return (
    <>
      {actors.length > 0 && (
        <Notice tone="warning" title={version ? "This version has exposed values" : "The current values are exposed"}>
          They are known to {actors.slice(0, MAX_NAMED).join(", ")}
          {actors.length > MAX_NAMED && ` and ${actors.length - MAX_NAMED} more`}, who may not read this secret.{" "}
          {advice}
        </Notice>
      )}
      <Gaps gaps={load.data?.gaps} />
    </>
  );
}
