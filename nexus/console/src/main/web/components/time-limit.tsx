import type { Schema } from "../lib/api";
import { duration } from "../lib/time";
import { Time } from "./values";

/** When a grant or a policy gives access; nothing if that is always. */
export function TimeLimit({ limit }: { limit?: Schema["TimeLimit"] | null }) {
  return limit ? (
    <div>
      {limit.onDemandSeconds ? `On demand for ${duration(limit.onDemandSeconds)}` : "Temporary"}
      {limit.until && (
        <>
          , until <Time value={limit.until} /> UTC
        </>
      )}
      {limit.reason && <div class="muted">Reason: {limit.reason}</div>}
    </div>
  ) : null;
}
