import { api, type Schema } from "../lib/api";
import { useLoad } from "../lib/load";
import { href } from "../lib/route";
import { hasPassed } from "../lib/validity";
import { Badge } from "./layout";
import { CheckFailure, Notice } from "./states";
import { Time } from "./values";

/** Also marks a secret that is due because of its expiration date. */
export function RenewBy({ renewal, asOf }: { renewal?: Schema["Renewal"] | null; asOf?: string }) {
  if (!renewal) return null;
  const { renewBy, fromCertificate, dueTime } = renewal;
  return (
    <>
      {renewBy && <Time value={renewBy} />} {fromCertificate && <Badge>certificate</Badge>}{" "}
      {hasPassed(dueTime, asOf) && (
        <Badge tone="warning">{renewBy && hasPassed(renewBy, asOf) ? "overdue" : "due"}</Badge>
      )}
    </>
  );
}

/** For the start page of a pilot, who cannot see the cluster's problems. */
export function DueSecrets({ prefix }: { prefix: string }) {
  const load = useLoad(prefix, async (signal) => {
    let after = "";
    do {
      const { secrets, next } = await api.search({ prefix, due: true, after, limit: 1 }, { signal });
      // Earlier releases ignore the filter.
      if (secrets.length > 0) return Boolean(secrets[0]?.renewal);
      after = next;
    } while (after);
    return false;
  });
  if (!load.data) return <CheckFailure title="The renewal dates could not be checked" load={load} />;
  return (
    <Notice tone="warning" title="Some secrets have expired or are due for renewal">
      <a href={href("secrets", { prefix, due: "on" })}>Show them</a>
    </Notice>
  );
}
