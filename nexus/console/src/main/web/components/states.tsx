import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { Stopped } from "../lib/action";
import { announce, useAnnouncement } from "../lib/announce";
import type { Gap } from "../lib/api";
import { useCaller } from "../lib/caller";
import { ApiError, isOutcomeUnknown } from "../lib/http";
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
  state_not_ready: "Temporarily unavailable",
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
  if (isOutcomeUnknown(error)) {
    return (
      <Notice tone="bad" title="It is unknown whether the change was made">
        {sentence((error as Error).message)} You can retry: the same input is not applied twice.
      </Notice>
    );
  }
  if (!(error instanceof ApiError)) {
    return (
      <Notice tone={error instanceof Stopped ? "warning" : "bad"}>
        {sentence(error instanceof Error ? error.message : String(error))}
      </Notice>
    );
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

/** The failure of something that the user has started. Takes the focus, so that it is on the screen. */
export function ActionFailure({ error }: { error: unknown }) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => void (error && box.current?.focus()), [error]);
  return error ? (
    <div ref={box} class="failure" tabIndex={-1}>
      <Failure error={error} />
    </div>
  ) : null;
}

export interface Outcome {
  title: string;
  warnings?: string[];
}

export function announceOutcome({ title, warnings = [] }: Outcome): void {
  announce(
    <Notice tone={warnings.length > 0 ? "warning" : "good"} title={title}>
      {warnings.length > 0 && warnings.map((warning) => <div key={warning}>{sentence(warning)}</div>)}
    </Notice>,
  );
}

/** Stays on the screen however far the page is scrolled. */
export function Announcement() {
  const notice = useAnnouncement();
  return notice ? (
    <section class="announcement" aria-label="Result">
      <div class="stack">{notice}</div>
      <button type="button" onClick={() => announce(undefined)}>
        Dismiss
      </button>
    </section>
  ) : null;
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

/** For content with forms, whose input must survive a failed reload. */
export function LastLoaded<T>({ load, children }: { load: Load<T>; children(data: T): ComponentChildren }) {
  return (
    <>
      <ReloadFailure load={load} />
      {load.last !== undefined ? children(load.last) : !load.error && <Loading />}
    </>
  );
}

export function ReloadFailure({ load }: { load: Load<unknown> }) {
  return load.error ? (
    <>
      <Failure error={load.error} retry={load.reload} />
      {load.last !== undefined && <Notice tone="warning" title="What follows may be out of date" />}
    </>
  ) : null;
}
