import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Notice } from "../components/states";
import { api } from "../lib/api";
import { toReadable } from "../lib/ids";
import type { Scan } from "../lib/incidents";
import { count } from "../lib/text";

/** Offers to revoke the tokens that have leaked, and no others of their identities. */
export function RevokeLeakedTokens({ scan, reload }: { scan: Scan; reload(): void }) {
  const [isOpen, setOpen] = useState(false);
  const items = scan.items.filter(({ accessors }) => accessors?.length);
  const accessors = items.flatMap((item) => item.accessors ?? []);
  const label = accessors.length === 1 ? "Revoke the token" : `Revoke ${count(accessors.length, "token")}`;
  const run = async () => {
    for (const accessor of accessors) await api.revokeToken({ accessor });
    reload();
  };
  return (
    <>
      {accessors.length > 0 && (
        <Notice tone="bad" title="A leaked token still works">
          <button type="button" class="danger" onClick={() => setOpen(true)}>
            {label}
          </button>
        </Notice>
      )}
      {isOpen && (
        <ActionDialog title={`${label}?`} submit="Revoke" danger run={run} onClose={() => setOpen(false)}>
          <p>
            This ends the leaked tokens and those created from them. The other tokens of these identities stay valid:
          </p>
          <code>{items.map(({ name }) => toReadable(name)).join(", ")}</code>
        </ActionDialog>
      )}
    </>
  );
}
