import type { Schema } from "../lib/api";
import { useLoad } from "../lib/load";
import { mergeGaps, type Page } from "../lib/pages";
import { type Group, loadCounts } from "../lib/reports";
import { href, type Params } from "../lib/route";
import { count, number } from "../lib/text";
import { DAY, HOUR, iso, MINUTE, type Range, toInput } from "../lib/time";
import { Panel } from "./layout";
import { Failure, Gaps, Notes } from "./states";
import { Time } from "./values";

const MAX_BARS = 100;
const STEPS = [MINUTE, 5 * MINUTE, 15 * MINUTE, HOUR, 3 * HOUR, 12 * HOUR, DAY];

function stepFor({ since, until }: Range): number {
  const least = (until - since) / MAX_BARS;
  return STEPS.find((step) => step >= least) ?? Math.ceil(least / DAY) * DAY;
}

/** Request counts over time. A bar links to the audit page with `params`, narrowed to its interval. */
export function Timeline({ query, range, params }: { query: Schema["AuditQuery"]; range: Range; params: Params }) {
  const step = stepFor(range);
  const counted: Schema["AuditQuery"] = {
    ...query,
    since: iso(range.since),
    until: iso(range.until),
    groupBy: step < HOUR ? "minute" : step < DAY ? "hour" : "day",
  };
  const all = useLoad(counted, loadCounts(counted));
  const denials = useLoad<Page<Group>>(
    counted,
    !query.outcome || query.outcome === "failed"
      ? loadCounts({ ...counted, outcome: "denied" })
      : async () => ({ items: [] }),
  );

  const first = Math.floor(range.since / step);
  const bars = Array.from({ length: Math.ceil(range.until / step) - first }, (_, index) => ({
    since: (first + index) * step,
    total: 0,
    denied: 0,
  }));
  const add = (field: "total" | "denied", groups: Group[] = []) => {
    for (const group of groups) {
      // A record that aggregates several requests can end just after the range.
      const bar = bars[Math.max(0, Math.floor(Date.parse(group.key) / step) - first)] ?? bars.at(-1);
      if (bar) bar[field] += group.count;
    }
    return groups.reduce((sum, group) => sum + group.count, 0);
  };
  const total = add("total", all.data?.items);
  const denied = add("denied", (query.outcome === "denied" ? all : denials).data?.items);
  const peak = Math.max(1, ...bars.map((bar) => bar.total));
  const segment = (kind: string, size: number) =>
    size > 0 && <span class={kind} style={{ height: `${(100 * size) / peak}%` }} />;
  const error = all.error ?? denials.error;
  const loading = all.loading || denials.loading;

  return (
    <Panel
      title="Timeline"
      actions={
        !error && (
          <p class="row" aria-busy={loading}>
            {loading && <span class="muted">Counting…</span>}
            {(!loading || total > 0) && (
              <>
                {count(total, "request")}, of which
                <span class="swatch denied" /> {number(denied)} denied
              </>
            )}
          </p>
        )
      }
    >
      {error ? (
        <Failure error={error} retry={all.error ? all.reload : denials.reload} />
      ) : (
        <>
          <Gaps gaps={mergeGaps(all.data?.gaps, denials.data?.gaps)} />
          <Notes notes={all.data?.notes} />
          <div class="bars">
            {bars.map((bar) => {
              if (bar.total === 0) return <div key={bar.since} />;
              const since = toInput(bar.since);
              const label = `${since.replace("T", " ")}: ${count(bar.total, "request")}, ${number(bar.denied)} denied`;
              const link = href("audit", { ...params, last: "", since, until: toInput(bar.since + step) });
              return (
                <a key={bar.since} href={link} title={label} aria-label={label}>
                  {segment("allowed", bar.total - bar.denied)}
                  {segment("denied", bar.denied)}
                </a>
              );
            })}
          </div>
          <div class="heading muted">
            <Time value={iso(range.since)} />
            <span>{total > 0 && `Highest bar: ${number(peak)}. `}All times are UTC.</span>
            <Time value={iso(range.until)} />
          </div>
        </>
      )}
    </Panel>
  );
}
