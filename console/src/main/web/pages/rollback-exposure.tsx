import { Failure, Gaps, Loading, Notice } from "../components/states";
import { useCaller } from "../lib/caller";
import { toReadable } from "../lib/ids";
import { useLoad } from "../lib/load";
import { loadUses } from "../lib/reports";

const MAX_NAMED = 3;

/** Warns if an identity without access knows a value of the version that is about to become current. */
export function RollbackExposure(props: { path: string; version: number }) {
  return useCaller().seesAudit ? (
    <Exposure {...props} />
  ) : (
    <p>Only an administrator or auditor can check whether these values are exposed.</p>
  );
}

function Exposure({ path, version }: { path: string; version: number }) {
  const request = { path, copies: true, asCurrent: version };
  const load = useLoad(request, loadUses(request));
  if (load.error) return <Failure error={load.error} retry={load.reload} />;
  if (load.loading) return <Loading>Checking whether these values are exposed…</Loading>;
  const exposed = load.data?.items.filter((use) => use.state === "current" && !use.allowed);
  const actors = [...new Set(exposed?.map((use) => toReadable(use.actor)))];
  return (
    <>
      {actors.length > 0 && (
        <Notice tone="warning" title="This version has exposed values">
          They are known to {actors.slice(0, MAX_NAMED).join(", ")}
          {actors.length > MAX_NAMED && ` and ${actors.length - MAX_NAMED} more`}, who may not read this secret. Write
          new values instead.
        </Notice>
      )}
      <Gaps gaps={load.data?.gaps} />
    </>
  );
}
