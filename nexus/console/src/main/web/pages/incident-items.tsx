import { useState } from "preact/hooks";
import { Select } from "../components/forms";
import type { Columns } from "../components/tables";
import { RowButton } from "../components/values";
import { useCaller } from "../lib/caller";
import { type Checklist, checklistOf, labelOf, rowsOf } from "../lib/checklist";
import { type Item, isSecret, isUnresolved, type Scan } from "../lib/incidents";
import { number } from "../lib/text";
import { BlockCertificate, BlockLogins } from "./incident-block";
import { MarkDialog } from "./incident-mark";
import { ResolveDialog } from "./incident-resolve";
import { RotateExposed } from "./incident-rotation";
import { ChecklistSection, itemColumns } from "./incident-section";
import { RevokeLeakedTokens } from "./incident-tokens";

function nextStep({ access, replacements, reviews }: Checklist): string {
  if (access.some(isUnresolved)) return "End the access.";
  if (replacements.some(({ state }) => state === "exposed")) return "Replace the exposed credentials.";
  if (replacements.some(({ state }) => state === "replaced")) return "Revoke the old values, then confirm.";
  return [...replacements, ...reviews].some(isUnresolved) ? "Review what is left." : "Close the incident.";
}

/** The selections of `spike incident resolve`, by their labels. */
function selections(scan: Scan): Map<string, (item: Item) => boolean> {
  const unresolved = rowsOf(scan).filter(isUnresolved);
  const origins = new Set(unresolved.map((item) => item.via));
  const all = new Map<string, (item: Item) => boolean>([["None", () => false]]);
  if (unresolved.some((item) => item.state === "replaced"))
    all.set("All replaced", (item) => item.state === "replaced");
  for (const { kind } of unresolved) all.set(`All of kind ${kind}`, (item) => item.kind === kind);
  for (const origin of scan.items.filter((item) => origins.has(item.id))) {
    all.set(`All through ${labelOf(origin)}`, (item) => item === origin || item.via === origin.id);
  }
  return all;
}

export function IncidentTasks({ scan, reload }: { scan: Scan; reload(): void }) {
  const { isAdministrator } = useCaller();
  const [selected, setSelected] = useState(new Set<string>());
  // A decision is about what the dialog shows, even if a later scan arrives meanwhile.
  const [decision, setDecision] = useState<{ scan: Scan; items: Item[] }>();
  const [marking, setMarking] = useState<typeof decision>();
  const checklist = checklistOf(scan);
  const items = rowsOf(scan).filter(isUnresolved);
  const chosen = items.filter((item) => selected.has(item.id));
  const access = checklist.access.filter(isUnresolved).map(labelOf).join(", ");
  const groups = selections(scan);
  const toggle = (id: string) =>
    setSelected((before) => {
      const after = new Set(before);
      return after.delete(id) ? after : after.add(id);
    });
  const columns: Columns<Item> = {
    Select: (item) => (
      <input
        type="checkbox"
        aria-label={`Select ${labelOf(item)}`}
        checked={selected.has(item.id)}
        onChange={() => toggle(item.id)}
      />
    ),
    ...itemColumns(scan),
    Actions: (item) => (
      <RowButton
        label={item.needsForce ? "Accept risk" : "Confirm"}
        of={labelOf(item)}
        onClick={() => setDecision({ scan, items: [item] })}
      />
    ),
  };
  const actions = (
    <div class="row inline-fields">
      <Select
        label="Select items"
        value=""
        options={{ "": "Choose…", ...Object.fromEntries([...groups.keys()].map((name) => [name, name])) }}
        onChange={({ currentTarget: { value } }) =>
          setSelected(new Set(items.filter((item) => groups.get(value)?.(item)).map((item) => item.id)))
        }
      />
      <button type="button" disabled={chosen.length === 0} onClick={() => setDecision({ scan, items: chosen })}>
        Resolve {number(chosen.length)} selected
      </button>
      <button
        type="button"
        disabled={!chosen.some((item) => item.places?.length)}
        onClick={() => setMarking({ scan, items: chosen })}
      >
        Mark as not secret
      </button>
    </div>
  );
  const shared = { scan, columns: isAdministrator ? columns : itemColumns(scan) };
  return (
    <div class="stack checklist">
      {isAdministrator && !scan.incident.closed && (
        <div class="heading toolbar">
          <p role="status">
            <strong>Next:</strong> {nextStep(checklist)}
          </p>
          {items.length > 0 && actions}
        </div>
      )}
      {!isAdministrator && items.length === 0 && <p>Nothing that you may see is left to do.</p>}
      <ChecklistSection title="Access to end" rows={checklist.access} {...shared}>
        <BlockLogins scan={scan} reload={reload} />
        <BlockCertificate scan={scan} reload={reload} />
        {isAdministrator && <RevokeLeakedTokens scan={scan} reload={reload} />}
      </ChecklistSection>
      <ChecklistSection title="Credentials to replace" rows={checklist.replacements} {...shared}>
        <RotateExposed
          items={[...scan.items.filter(isSecret), ...(scan.credentials ?? [])].filter(
            ({ state }) => state === "exposed",
          )}
          warning={access && `A new value that the subject reads is exposed again. Resolve these first: ${access}.`}
          reload={reload}
        />
      </ChecklistSection>
      <ChecklistSection title="Things to review" rows={checklist.reviews} {...shared} />
      {decision && <ResolveDialog {...decision} reload={reload} onClose={() => setDecision(undefined)} />}
      {marking && <MarkDialog {...marking} reload={reload} onClose={() => setMarking(undefined)} />}
    </div>
  );
}
