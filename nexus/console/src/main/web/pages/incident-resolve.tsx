import { ActionDialog } from "../components/action-dialog";
import { Checkbox, Input } from "../components/forms";
import { ItemName, ItemState } from "../components/incidents";
import { announceOutcome, Notice } from "../components/states";
import { Table } from "../components/tables";
import type { Work } from "../lib/action";
import { api } from "../lib/api";
import { detailOf, type Item, type Scan } from "../lib/incidents";
import type { Params } from "../lib/route";
import { count } from "../lib/text";

const MAX_ITEMS_PER_REQUEST = 1000;

export function ResolveDialog(props: { scan: Scan; items: Item[]; reload(): void; onClose(): void }) {
  const { scan, items } = props;
  const exposed = items.filter((item) => item.needsForce).length;
  const resolve = async ({ reason = "", accept, keepId }: Params, work: Work) => {
    const isForced = (item: Item) => Boolean(item.kind === "svid" ? keepId : item.needsForce && accept);
    const batches: { items: string[]; force: boolean }[] = [];
    // Separate requests, so that an item that has become exposed meanwhile is refused, not accepted with the others.
    for (const force of [false, true]) {
      const ids = items.filter((item) => isForced(item) === force).map((item) => item.id);
      while (ids.length > 0) batches.push({ items: ids.splice(0, MAX_ITEMS_PER_REQUEST), force });
    }
    await work.each(batches, (batch) =>
      api.resolveItems({ id: scan.incident.id, reason, seen: scan.scanned ?? "", ...batch }),
    );
    announceOutcome({ title: `Recorded your decision on ${count(items.length, "item")}` });
  };
  return (
    <ActionDialog
      title={`Resolve ${count(items.length, "item")}?`}
      submit={exposed > 0 ? "Accept the risk" : "Resolve"}
      danger={exposed > 0}
      run={(values, work) => resolve(values, work).finally(props.reload)}
      onClose={props.onClose}
    >
      <Table
        rows={items}
        empty=""
        columns={{
          Item: ({ id }) => id,
          State: (item) => <ItemState item={item} />,
          Name: (item) => <ItemName item={item} />,
          Detail: (item) => <div class="prose">{detailOf(item)}</div>,
        }}
      />
      <p>
        {items.some((item) => item.state === "replaced") &&
          "You confirm that the replaced values are revoked at their providers. "}
        Your identity and reason are recorded in the log, and appear in the report.
      </p>
      <Input label="Reason" name="reason" placeholder="what you have checked" required />
      {items.some((item) => item.kind === "svid") && (
        <Checkbox label="The SPIFFE ID stays in use: accept its further requests as a risk" name="keepId" />
      )}
      {exposed > 0 && (
        <>
          <Notice tone="bad" title={`${count(exposed, "item is", "items are")} still exposed`}>
            The report will show an accepted risk, and the incident stops following it.{" "}
            {items.every((item) => item.kind === "credential") &&
              "Other credentials in the same secrets are still followed."}
          </Notice>
          <Checkbox label="I accept that the subject can still use what is exposed" name="accept" required />
        </>
      )}
    </ActionDialog>
  );
}
