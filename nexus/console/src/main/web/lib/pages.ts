import type { Gap } from "./api";
import type { Loader } from "./load";

export const PAGE_SIZE = 50;

export interface Page<T> {
  items: T[];
  /** The cursor of the next page; empty for the last. */
  next?: string;
  gaps?: Gap[];
  notes?: string[];
}

export function mergeGaps(...lists: (Gap[] | undefined)[]): Gap[] {
  return [...new Map(lists.flatMap((list) => list ?? []).map((gap) => [gap.message, gap])).values()];
}

function append<T>(page: Page<T>, more: Page<T>, items: T[]): Page<T> {
  const notes = [...new Set([...(page.notes ?? []), ...(more.notes ?? [])])];
  return { items, next: more.next, gaps: mergeGaps(page.gaps, more.gaps), notes };
}

export type Fetch<T> = (after: string, limit: number, signal: AbortSignal) => Promise<Page<T>>;

/** Loads one screen. The API may return short or empty pages before the last. */
export function fillPage<T>(after: string, fetch: Fetch<T>): Loader<Page<T>> {
  return async (signal, publish) => {
    let page: Page<T> = { items: [], next: after };
    do {
      const more = await fetch(page.next ?? "", PAGE_SIZE - page.items.length, signal);
      page = append(page, more, [...page.items, ...more.items]);
      publish(page);
    } while (page.next && page.items.length < PAGE_SIZE);
    return page;
  };
}

/** Loads all pages of a report, in which an item can appear on several. */
export function mergePages<T>(
  fetch: (after: string, signal: AbortSignal) => Promise<Page<T>>,
  key: (item: T) => unknown,
  merge: (earlier: T, later: T) => T,
): Loader<Page<T>> {
  return async (signal, publish) => {
    const all = new Map<string, T>();
    let page: Page<T> = { items: [] };
    do {
      const more = await fetch(page.next ?? "", signal);
      for (const item of more.items) {
        const id = JSON.stringify(key(item));
        const earlier = all.get(id);
        all.set(id, earlier ? merge(earlier, item) : item);
      }
      page = append(page, more, [...all.values()]);
      publish(page);
    } while (page.next);
    return page;
  };
}
