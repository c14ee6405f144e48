import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useRef } from "preact/hooks";

export type Tone = "good" | "warning" | "bad" | "info";

interface Titled {
  title: string;
  actions?: ComponentChildren;
  children?: ComponentChildren;
}

export function focusHeading(): void {
  document.querySelector("h1")?.focus();
}

/** Takes the focus, so that keyboard and screen reader users start at the top of a new page. */
export function Heading({ title, actions, children }: Titled) {
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    document.title = `${title} · SPIKE`;
    heading.current?.focus();
  }, [title]);
  return (
    <div class="heading">
      <h1 ref={heading} tabIndex={-1}>
        {children ?? title}
      </h1>
      <div class="row">{actions}</div>
    </div>
  );
}

export function Panel({ title, actions, children }: Titled) {
  const id = useId();
  return (
    <section class="panel" aria-labelledby={id}>
      <div class="heading">
        <h2 id={id}>{title}</h2>
        <div class="row">{actions}</div>
      </div>
      {children}
    </section>
  );
}

/** The frame of ActionDialog. It is open for as long as it is rendered. Without `onEscape`, it hides the page. */
export function Dialog({ title, onEscape, children }: Titled & { onEscape?: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  const id = useId();
  useLayoutEffect(() => {
    const opener = document.activeElement;
    dialog.current?.showModal();
    return () => queueMicrotask(() => opener instanceof HTMLElement && opener.focus({ preventScroll: true }));
  }, []);
  return (
    <dialog
      ref={dialog}
      aria-labelledby={id}
      class={onEscape ? undefined : "covering"}
      onCancel={(event) => {
        // A file input fires this event too.
        if (event.target !== dialog.current) return;
        event.preventDefault();
        onEscape?.();
      }}
      // Browsers close a dialog on a repeated Escape, whatever its handler does.
      onClose={() => dialog.current?.showModal()}
    >
      <div class="stack">
        <h2 id={id}>{title}</h2>
        {children}
      </div>
    </dialog>
  );
}

export function Badge({ tone, children }: { tone?: Tone; children: ComponentChildren }) {
  return <span class={`badge ${tone ?? ""}`}>{children}</span>;
}

/** A description list that omits empty values. */
export function Facts({ facts }: { facts: Record<string, ComponentChildren> }) {
  return (
    <dl class="facts">
      {Object.entries(facts)
        .filter(([, value]) => value || value === 0)
        .flatMap(([name, value]) => [<dt key={`t${name}`}>{name}</dt>, <dd key={`d${name}`}>{value}</dd>])}
    </dl>
  );
}

export function Tile({ label, bad, children }: { label: string; bad?: boolean; children: ComponentChildren }) {
  return (
    <div class={bad ? "tile bad" : "tile"}>
      <dt>{label}</dt>
      <dd>{children}</dd>
    </div>
  );
}
