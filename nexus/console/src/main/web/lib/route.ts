import { useEffect, useState } from "preact/hooks";
import { fromReadable } from "./ids";

export const REFRESH = "spike:refresh";

export type Params = Record<string, string | undefined>;

export interface Route {
  page: string;
  params: Params;
}

/** Routes are in the fragment, so that secret paths and identities reach no proxy's access log. */
export function currentRoute(): Route {
  const [, page = "", query] = /^#\/([^?]*)\??(.*)$/s.exec(location.hash) ?? [];
  const params = Object.fromEntries(new URLSearchParams(query));
  return { page, params: params.actor ? { ...params, actor: fromReadable(params.actor) } : params };
}

export function href(page: string, params: Params = {}): string {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(params)) {
    if (value) query.set(name, value);
  }
  return `#/${page}${query.size > 0 ? `?${query}` : ""}`;
}

/** Loads everything on the page again. */
export function refresh(): void {
  dispatchEvent(new Event(REFRESH));
}

/** Navigating to the current route loads its data again. */
export function navigate(page: string, params: Params = {}): void {
  const target = href(page, params);
  if (location.hash !== target) location.hash = target;
  else refresh();
}

export function useRoute(): Route {
  const [route, setRoute] = useState(currentRoute);
  useEffect(() => {
    const update = () => setRoute(currentRoute());
    update();
    addEventListener("hashchange", update);
    addEventListener(REFRESH, update);
    return () => {
      removeEventListener("hashchange", update);
      removeEventListener(REFRESH, update);
    };
  }, []);
  return route;
}
