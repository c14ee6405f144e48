import { IncidentLinks } from "../components/incidents";
import { Badge, Panel } from "../components/layout";
import { Report } from "../components/tables";
import { newestFirst, OfflineCopy, STATES, usedVersion, valueNote } from "../components/uses";
import { Identity, SecretLink, Time } from "../components/values";
import type { CheckedUse, SecretItems } from "../lib/exposure";
import { lastCopyEnd } from "../lib/reports";
import { number } from "../lib/text";
import type { Exposure } from "./secret-exposure";

const MAX_LISTED = 4;

interface Reader {
  /** Its latest read of this secret or, without one, of another secret with the same value. */
  latest: CheckedUse;
  /** Newest first. */
  reads: CheckedUse[];
  /** The other secrets that have a value that it read here. */
  copies: CheckedUse[];
  /** Those in which its use of this secret is exposed. It may still have access. */
  incidents: string[];
  isExposed: boolean;
}

function toReaders(path: string, uses: CheckedUse[], items: SecretItems["items"] = []): Reader[] {
  const byActor = new Map<string, CheckedUse[]>();
  for (const use of newestFirst(uses.filter((each) => each.read))) {
    if (!byActor.has(use.actor)) byActor.set(use.actor, []);
    byActor.get(use.actor)?.push(use);
  }
  const readers = [...byActor].flatMap(([actor, all]) => {
    const reads = all.filter((use) => use.source?.path !== path);
    const latest = reads.find((use) => !use.source) ?? all[0];
    const copies = all.filter((use) => use.source?.path === path);
    const exposed = items.filter(({ item }) => item.state === "exposed" && item.actor === actor);
    const incidents = [...new Set(exposed.map((each) => each.incident))];
    const isExposed = incidents.length > 0 || all.some((use) => use.isExposed);
    return latest ? [{ latest, reads, copies, incidents, isExposed }] : [];
  });
  return readers.sort((a, b) => Number(b.isExposed) - Number(a.isExposed));
}

function andMore({ length }: unknown[]): string {
  return length > MAX_LISTED ? ` and ${number(length - MAX_LISTED)} more` : "";
}

function describeReads({ reads }: Reader): string {
  const versions = [...new Set(reads.map((use) => `${usedVersion(use)}${use.exported ? " (exported)" : ""}`))];
  return `Read ${versions.slice(0, MAX_LISTED).join(", ")}${andMore(versions)}`;
}

function KnownValues({ latest, reads, copies, incidents, isExposed }: Reader) {
  const worst =
    reads.find((use) => use.isExposed) ??
    reads.find((use) => use.state === "current") ??
    reads.find((use) => use.state === "live") ??
    latest;
  const paths = [...new Set(copies.map((use) => use.path))];
  const label = worst.state !== "current" && paths.length > 0 ? "current in a copy" : STATES[worst.state].label;
  return (
    <>
      {isExposed ? <Badge tone="bad">exposed</Badge> : <Badge>{label}</Badge>}{" "}
      <span class="muted">{valueNote(worst)}</span> <IncidentLinks ids={incidents} />
      <OfflineCopy until={lastCopyEnd(reads)} />
      {paths.length > 0 && (
        <div class="prose muted">
          {worst.state === "current" ? "Also in " : "Still in "}
          {paths
            .slice(0, MAX_LISTED)
            .flatMap((path, index) => [index > 0 && ", ", <SecretLink key={path} path={path} />])}
          {andMore(paths)}
        </div>
      )}
    </>
  );
}

export function Readers({ path, uses, incidents }: Exposure) {
  return (
    <Panel title="Who read it">
      <Report
        load={{ ...uses, loading: uses.loading || incidents.loading }}
        select={(all) => toReaders(path, all, incidents.data?.items)}
        empty="No reads are recorded."
        columns={{
          Identity: ({ latest }) => <Identity id={latest.actor} login={latest.login} />,
          Access: (reader) => <div class="prose">{describeReads(reader)}</div>,
          Times: ({ reads }) => number(reads.reduce((sum, use) => sum + use.count, 0)),
          "Last (UTC)": ({ reads, latest }) => <Time value={(reads[0] ?? latest).last} />,
          "Allowed by": ({ latest }) => latest.policy,
          "May read it now": ({ latest }) => (latest.allowed ? "Yes" : "No"),
          Values: (reader) => <KnownValues {...reader} />,
        }}
      />
    </Panel>
  );
}
