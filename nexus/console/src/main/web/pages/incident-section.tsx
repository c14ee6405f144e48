import type { ComponentChildren } from "preact";
import { IncidentEvent, ItemName, ItemState } from "../components/incidents";
import { Panel } from "../components/layout";
import { type Columns, Table } from "../components/tables";
import { detailOf, type Item, isUnresolved, labelOf, type Scan, type Section } from "../lib/incidents";
import { count, number } from "../lib/text";

const BASES: Record<string, string> = { evidence: "Evidence", confirmed: "Confirmed", accepted: "Accepted" };

export function itemColumns({ items }: Scan): Columns<Item> {
  return {
    State: (item) => <ItemState item={item} />,
    Name: (item) => <ItemName item={item} />,
    Detail: (item) => {
      const origin = item.via && items.find((each) => each.id === item.via);
      const { basis = "", resolution, commands = [] } = item;
      return (
        <div class="prose">
          {detailOf(item)} {origin && <span class="muted">Through {labelOf(origin)}.</span>}
          {/* The page has buttons for these. */}
          {commands
            .filter((command) => !/^spike incident (resolve|mark|get) /.test(command))
            .map((command) => (
              <code key={command} class="command">
                {command}
              </code>
            ))}
          {resolution && (
            <div>
              <strong>{BASES[basis] ?? basis}:</strong> <IncidentEvent event={resolution} />
            </div>
          )}
        </div>
      );
    },
  };
}

function Folded({ summary, rows, columns }: { summary: string; rows: Item[]; columns: Columns<Item> }) {
  return rows.length === 0 ? null : (
    <details>
      <summary>{summary}</summary>
      <Table rows={rows} columns={columns} empty="" />
    </details>
  );
}

/** One kind of work. `columns` are those of the unresolved rows. */
export function ChecklistSection(props: {
  section: Section;
  scan: Scan;
  columns: Columns<Item>;
  children?: ComponentChildren;
}) {
  const { name, title, rows, counts } = props.section;
  const { resolved = 0, accepted = 0 } = counts ?? {};
  const columns = itemColumns(props.scan);
  const unresolved = rows.filter(isUnresolved);
  const risks = count(accepted, "accepted risk");
  const progress = (
    <>
      <span class="muted">
        {number(resolved)} of {number(rows.length)} resolved{accepted > 0 && `, ${risks}`}
      </span>
      <progress aria-label={`Progress: ${title}`} max={rows.length} value={resolved + accepted} />
    </>
  );
  return (
    <Panel title={title} actions={progress}>
      {props.children}
      {name === "settings" ? (
        <Folded summary={`${number(unresolved.length)} to check`} rows={unresolved} columns={props.columns} />
      ) : (
        unresolved.length > 0 && <Table rows={unresolved} columns={props.columns} empty="" />
      )}
      <Folded summary={risks} rows={rows.filter((row) => row.basis === "accepted")} columns={columns} />
      <Folded
        summary={`${number(resolved)} resolved`}
        rows={rows.filter((row) => !isUnresolved(row) && row.basis !== "accepted")}
        columns={columns}
      />
    </Panel>
  );
}
