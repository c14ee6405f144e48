import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { type Load, useLoad } from "../lib/load";
import { type Fetch, fillPage, PAGE_SIZE, type Page } from "../lib/pages";
import { number } from "../lib/text";
import { Empty, Gaps, Loaded, Loading, Notes } from "./states";

/** Cells by column heading. */
export type Columns<T> = Record<string, (row: T) => ComponentChildren>;

interface Content<T> {
  columns: Columns<T>;
  /** Shown if there are no rows. */
  empty: ComponentChildren;
}

function Rows<T>({ rows, columns }: { rows: T[]; columns: Columns<T> }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll a wide table
    <div class="scroll" tabIndex={0}>
      <table>
        <thead>
          <tr>
            {Object.keys(columns).map((heading) => (
              <th key={heading} scope="col">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: rows have no state
            <tr key={index}>
              {Object.entries(columns).map(([heading, cell]) => (
                <td key={heading} data-heading={heading}>
                  {cell(row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

/** The buttons stay focusable, so that reaching the last page does not lose the keyboard's place. */
function Pager({ label, previous, next }: { label: string; previous?: () => void; next?: () => void }) {
  return (
    <div class="row pager">
      <span class="muted" role="status">
        {label}
      </span>
      <button type="button" aria-disabled={!previous} onClick={previous}>
        Previous
      </button>
      <button type="button" aria-disabled={!next} onClick={next}>
        Next
      </button>
    </div>
  );
}

/** Shows rows that are already loaded, one screen at a time. */
export function Table<T>({ rows, columns, empty }: Content<T> & { rows: T[] }) {
  const [wanted, setStart] = useState(0);
  const start = wanted < rows.length ? wanted : 0;
  const end = Math.min(rows.length, start + PAGE_SIZE);
  if (rows.length === 0) return <Empty>{empty}</Empty>;
  return (
    <>
      <Rows rows={rows.slice(start, end)} columns={columns} />
      {rows.length > PAGE_SIZE && (
        <Pager
          label={`${number(start + 1)}–${number(end)} of ${number(rows.length)}`}
          previous={start > 0 ? () => setStart(start - PAGE_SIZE) : undefined}
          next={end < rows.length ? () => setStart(end) : undefined}
        />
      )}
    </>
  );
}

/** An empty result proves nothing while it is still loading or has gaps. */
function emptyText(load: Load<Page<unknown>>, empty: ComponentChildren): ComponentChildren {
  if (load.loading) return "Searching…";
  return load.data?.gaps?.length ? "Nothing was found in the available records." : empty;
}

/** Shows a report while its pages arrive. `select` filters and sorts. */
export function Report<S, T>(props: Content<T> & { load: Load<Page<S>>; select(items: S[]): T[] }) {
  const { load, select, columns, empty } = props;
  return (
    <Loaded load={load}>
      {({ items, gaps }) => (
        <>
          <Gaps gaps={gaps} />
          <Table rows={select(items)} columns={columns} empty={emptyText(load, empty)} />
          {load.loading && <Loading>More results are loading…</Loading>}
        </>
      )}
    </Loaded>
  );
}

/** Loads one screen at a time, and starts over when `input` changes. */
export function CursorTable<T>({ input, fetch, columns, empty }: Content<T> & { input: unknown; fetch: Fetch<T> }) {
  const key = JSON.stringify(input);
  const [visited, setVisited] = useState({ key, cursors: [] as string[] });
  const cursors = visited.key === key ? visited.cursors : [];
  const after = cursors.at(-1) ?? "";
  const load = useLoad([key, after], fillPage(after, fetch));
  const next = load.loading ? undefined : load.data?.next;
  return (
    <>
      <Loaded load={load}>
        {({ items, gaps, notes }) => (
          <>
            <Gaps gaps={gaps} />
            <Notes notes={notes} />
            {items.length > 0 && <Rows rows={items} columns={columns} />}
            {load.loading && <Loading>Searching…</Loading>}
            {!load.loading && items.length === 0 && (
              <Empty>{emptyText(load, after ? "No more results." : empty)}</Empty>
            )}
          </>
        )}
      </Loaded>
      {(after || next || load.loading) && (
        <Pager
          label={`Page ${cursors.length + 1}`}
          previous={after ? () => setVisited({ key, cursors: cursors.slice(0, -1) }) : undefined}
          next={next ? () => setVisited({ key, cursors: [...cursors, next] }) : undefined}
        />
      )}
    </>
  );
}
