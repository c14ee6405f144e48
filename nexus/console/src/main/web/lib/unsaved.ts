import { type MutableRef, useLayoutEffect, useRef } from "preact/hooks";

export const UNSAVED = "Discard your unsaved input?";
export const RUNNING = "A change is still in progress. Leave without seeing its result?";

const guards = new Set<MutableRef<string>>();

function question(): string | undefined {
  return [...guards].find((guard) => guard.current)?.current;
}

/** While the result holds a question, leaving the page needs a confirmation. */
export function useLeaveGuard(): MutableRef<string> {
  const guard = useRef("");
  useLayoutEffect(() => {
    guards.add(guard);
    return () => void guards.delete(guard);
  }, []);
  return guard;
}

export function confirmLeaving(): boolean {
  const text = question();
  return !text || confirm(text);
}

/** For a reload that must not be refused. */
export function discardInput(): void {
  guards.clear();
}

/** Must run before anything else listens for a change of the route. */
export function guardNavigation(): void {
  addEventListener("beforeunload", (event) => question() && event.preventDefault());
  addEventListener("hashchange", (event) => {
    if (confirmLeaving()) return;
    event.stopImmediatePropagation();
    history.pushState(null, "", event.oldURL);
  });
}
