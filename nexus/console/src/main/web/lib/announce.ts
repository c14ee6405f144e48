import type { ComponentChildren } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

let latest: { notice: ComponentChildren; hash: string } | undefined;
let onChange = () => {};

/** Shows a result until the user dismisses it, starts something else, or leaves the page. */
export function announce(notice: ComponentChildren): void {
  latest = notice ? { notice, hash: location.hash } : undefined;
  onChange();
}

export function useAnnouncement(): ComponentChildren {
  const [, setCount] = useState(0);
  useLayoutEffect(() => {
    onChange = () => setCount((count) => count + 1);
  }, []);
  if (latest?.hash !== location.hash) latest = undefined;
  return latest?.notice;
}
