import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { Select } from "../components/forms";
import type { Columns } from "../components/tables";
import { RowButton } from "../components/values";
import { useCaller } from "../lib/caller";
import { type Item, isSecret, isUnresolved, labelOf, rowsOf, type Scan } from "../lib/incidents";
import { number } from "../lib/text";
import { BlockCertificate, BlockLogins } from "./incident-block";
import { MarkDialog } from "./incident-mark";
import { useRemedies } from "./incident-remedies";
import { ResolveDialog } from "./incident-resolve";
import { RotateExposed } from "./incident-rotation";
import { ChecklistSection, itemColumns } from "./incident-section";
import { RevokeLeakedTokens } from "./incident-tokens";

function unresolvedIn({ sections }: Scan, section: string): Item[] {
  return sections.find(({ name }) => name === section)?.rows.filter(isUnresolved) ?? [];
}

function nextStep(scan: Scan): string {
  const replacements = unresolvedIn(scan, "credentials");
  if (unresolvedIn(scan, "access").length > 0) return "End the access.";
  if (replacements.some(({ state }) => state === "exposed")) return "Replace the exposed credentials.";
  if (replacements.some(({ state }) => state === "replaced")) return "Revoke the old values, then confirm.";
  if (unresolvedIn(scan, "settings").length > 0) return "Check the settings, then mark them.";
  return rowsOf(scan).some(isUnresolved) ? "Review what is left." : "Close the incident.";
}

/** The selections of `spike incident resolve`, by their labels. */
function selections(scan: Scan): Map<string, (item: Item) => boolean> {
  const unresolved = rowsOf(scan).filter((item) => isUnresolved(item) && !item.setting);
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
  const [marking, setMarking] = useState<{ items: Item[]; local?: boolean }>();
  const items = rowsOf(scan).filter(isUnresolved);
  const chosen = items.filter((item) => selected.has(item.id));
  const access = unresolvedIn(scan, "access").map(labelOf).join(", ");
  const settings = unresolvedIn(scan, "settings");
  const warning = access && `A new value that the subject reads is exposed again. Resolve these first: ${access}.`;
  const remedies = useRemedies(scan, reload, warning);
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
      <div class="row">
        {remedies.button(item)}
        <RowButton
          label={item.needsForce ? "Accept risk" : "Confirm"}
          of={labelOf(item)}
          onClick={() => setDecision({ scan, items: [item] })}
        />
      </div>
    ),
  };
  const actions = (
    <div class="row inline-fields">
      <Select
        label="Select items"
        value=""
        options={{ "": "Choose…", ...Object.fromEntries([...groups.keys()].map((name) => [name, name])) }}
        onChange={({ currentTarget: { value } }) =>
          setSelected(
            new Set(items.filter((item) => !item.setting && groups.get(value)?.(item)).map((item) => item.id)),
          )
        }
      />
      <button type="button" disabled={chosen.length === 0} onClick={() => setDecision({ scan, items: chosen })}>
        Resolve {number(chosen.length)} selected
      </button>
      <button
        type="button"
        disabled={!chosen.some((item) => item.places?.length)}
        onClick={() => setMarking({ items: chosen })}
      >
        Mark as not secret
      </button>
    </div>
  );
  const tools: Record<string, ComponentChildren> = {
    access: (
      <>
        <BlockLogins scan={scan} reload={reload} />
        <BlockCertificate scan={scan} reload={reload} />
        {isAdministrator && <RevokeLeakedTokens scan={scan} reload={reload} />}
      </>
    ),
    credentials: (
      <RotateExposed
        items={[...scan.items.filter(isSecret), ...(scan.credentials ?? [])].filter(({ state }) => state === "exposed")}
        warning={warning}
        reload={reload}
      />
    ),
    settings: settings.length > 0 && (
      <div class="heading">
        <p>Neither the names nor the values of these rows suggest a credential. Check that none is a weak password.</p>
        {isAdministrator && (
          <button type="button" onClick={() => setMarking({ items: settings, local: true })}>
            Mark all as not secret
          </button>
        )}
      </div>
    ),
  };
  const shared = { scan, columns: isAdministrator ? columns : itemColumns(scan) };
  return (
    <div class="stack checklist">
      {isAdministrator && !scan.incident.closed && (
        <div class="heading toolbar">
          <p role="status">
            <strong>Next:</strong> {nextStep(scan)}
          </p>
          {items.length > 0 && actions}
        </div>
      )}
      {!isAdministrator && items.length === 0 && <p>Nothing that you may see is left to do.</p>}
      {scan.sections.map((section) => (
        <ChecklistSection key={section.name} section={section} {...shared}>
          {tools[section.name]}
        </ChecklistSection>
      ))}
      {remedies.dialog}
      {decision && <ResolveDialog {...decision} reload={reload} onClose={() => setDecision(undefined)} />}
      {marking && (
        <MarkDialog id={scan.incident.id} {...marking} reload={reload} onClose={() => setMarking(undefined)} />
      )}
    </div>
  );
}
