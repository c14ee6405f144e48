import { useState } from "preact/hooks";
import { RowButton } from "../components/values";
import type { Item, Scan } from "../lib/incidents";
import { ReplaceDialog } from "./incident-replace";
import { RotationDialog } from "./incident-rotation";

const LABELS = { replace: "Replace", copies: "Update copies", rotate: "Rotate" };

/** The server chooses the remedy, and states it as the row's command. */
function remedyOf({ commands: [command = ""] = [] }: Item): keyof typeof LABELS | undefined {
  if (command.startsWith("spike incident replace ")) return "replace";
  if (command.startsWith("spike incident rotate ")) return command.endsWith(" --replace-copies") ? "copies" : "rotate";
  return undefined;
}

/** The button that removes a row's exposure. Its dialog is separate, because it must outlast the row. */
export function useRemedies({ incident }: Scan, reload: () => void, warning: string) {
  const [item, setItem] = useState<Item>();
  const shared = { reload, onClose: () => setItem(undefined) };
  return {
    button(row: Item) {
      const remedy = remedyOf(row);
      return remedy && <RowButton label={LABELS[remedy]} of={`credential ${row.name}`} onClick={() => setItem(row)} />;
    },
    dialog:
      item &&
      (remedyOf(item) === "rotate" ? (
        <RotationDialog items={[item]} warning={warning} {...shared} />
      ) : (
        <ReplaceDialog id={incident.id} item={item} rotated={remedyOf(item) === "copies"} {...shared} />
      )),
  };
}
