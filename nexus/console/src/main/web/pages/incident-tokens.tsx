import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { announceOutcome, Notice } from "../components/states";
import type { Work } from "../lib/action";
import { api } from "../lib/api";
import { toReadable } from "../lib/ids";
import type { Scan } from "../lib/incidents";
import type { Params } from "../lib/route";
import { count } from "../lib/text";

/** Offers to revoke the tokens that have leaked, and no others of their identities. */
export function RevokeLeakedTokens({ scan, reload }: { scan: Scan; reload(): void }) {
  // The dialog keeps its tokens, even if a later scan arrives meanwhile.
  const [opened, setOpened] = useState<Scan>();
  const items = (opened ?? scan).items.filter(({ accessors }) => accessors?.length);
  const accessors = items.flatMap((item) => item.accessors ?? []);
  const label = accessors.length === 1 ? "Revoke the token" : `Revoke ${count(accessors.length, "token")}`;
  const run = async (_: Params, work: Work) => {
    await work.each(accessors, (accessor) => api.revokeToken({ accessor }));
    announceOutcome({ title: `Revoked ${count(accessors.length, "token")}` });
    reload();
  };
  return (
    <>
      {accessors.length > 0 && (
        <Notice tone="bad" title="A leaked token still works">
          <button type="button" class="danger" onClick={() => setOpened(scan)}>
            {label}
          </button>
        </Notice>
      )}
      {opened && (
        <ActionDialog title={`${label}?`} submit="Revoke" danger run={run} onClose={() => setOpened(undefined)}>
          <p>
            This ends the leaked tokens and those created from them. The other tokens of these identities stay valid:
          </p>
          <code>{items.map(({ name }) => toReadable(name)).join(", ")}</code>
        </ActionDialog>
      )}
    </>
  );
}
