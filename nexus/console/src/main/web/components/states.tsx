import type { ComponentChildren } from "preact";
import type { Gap } from "../lib/api";
import { useCaller } from "../lib/caller";
import { ApiError } from "../lib/http";
import type { Load } from "../lib/load";
import { href } from "../lib/route";
import { sentence } from "../lib/text";
import type { Tone } from "./layout";

export function Notice({ tone, title, children }: { tone: Tone; title?: string; children?: ComponentChildren }) {
  return (
    <div class={`notice ${tone}`} role={tone === "bad" ? "alert" : "status"}>
      {title && <strong>{title}</strong>}
      {children && <p>{children}</p>}
    </div>
  );
}

export function Empty({ children }: { children: ComponentChildren }) {
  return <p class="empty">{children}</p>;
}

const TITLES: Record<string, string> = {
  access_unauthorized: "Access denied",
  api_bad_request: "Invalid request",
  api_not_found: "Not found",
  entity_exists: "Not saved: it already exists or has changed",
  state_not_ready: "The cluster is not available",
  tenant_erased: "The tenant was erased",
  tenant_sealed: "The tenant is sealed",
  tenant_suspended: "The tenant is suspended",
};

const REMEDIES: Record<string, string> = {
  tenant_sealed: "Its data cannot be decrypted until a superuser or its key holders run 'spike tenant unseal'.",
  tenant_suspended: "A superuser can run 'spike tenant resume'.",
};

export function Failure({ error, retry }: { error: unknown; retry?: () => void }) {
  const { seesAudit } = useCaller();
  if (!error) return null;
  if (!(error instanceof ApiError)) {
    return <Notice tone="bad">{sentence(error instanceof Error ? error.message : String(error))}</Notice>;
  }
  const title = error.reason === "sealed" ? "The cluster is sealed" : (TITLES[error.code] ?? "The request failed");
  return (
    <Notice tone="bad" title={title}>
      {REMEDIES[error.code] ?? sentence(error.message)}{" "}
      {error.status === 409 && "Open it again to see its current state."}
      {error.status === 401 &&
        error.requestId &&
        (seesAudit ? (
          <a href={href("access", { request: error.requestId })}>Why was this denied?</a>
        ) : (
          `An administrator can look up request ${error.requestId}.`
        ))}
      {retry && error.status !== 401 && error.status !== 400 && (
        <button type="button" class="link" onClick={retry}>
          Retry
        </button>
      )}
    </Notice>
  );
}

/** For a check that the user did not ask for, whose failure must not look like a clean result. */
export function CheckFailure({ title, load }: { title: string; load: Load<unknown> }) {
  return load.error ? (
    <Notice tone="warning" title={title}>
      {sentence((load.error as Error).message)}{" "}
      <button type="button" class="link" onClick={load.reload}>
        Retry
      </button>
    </Notice>
  ) : null;
}

export function Notes({ notes = [] }: { notes?: string[] }) {
  return notes.length === 0 ? null : (
    <Notice tone="info">
      {notes.map((note) => (
        <div key={note}>{sentence(note)}</div>
      ))}
    </Notice>
  );
}

export function Gaps({ gaps = [] }: { gaps?: Gap[] }) {
  const shown = gaps.slice(0, 5).map((gap) => sentence(gap.message));
  return gaps.length === 0 ? null : (
    <Notice tone="warning" title="These results are incomplete">
      {shown.join(" ")} {gaps.length > shown.length && `There are ${gaps.length - shown.length} more gaps.`}
    </Notice>
  );
}

export function Loading({ children = "Loading…" }: { children?: string }) {
  return (
    <p class="empty" role="status" aria-busy="true">
      {children}
    </p>
  );
}

export function Loaded<T>({ load, children }: { load: Load<T>; children(data: T): ComponentChildren }) {
  if (load.error) return <Failure error={load.error} retry={load.reload} />;
  return load.data === undefined ? <Loading /> : children(load.data);
}
