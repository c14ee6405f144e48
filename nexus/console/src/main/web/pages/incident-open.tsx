import { useState } from "preact/hooks";
import { ActionDialog } from "../components/action-dialog";
import { Input } from "../components/forms";
import { api } from "../lib/api";
import { useCaller } from "../lib/caller";
import { navigate, type Params } from "../lib/route";
import { SUBJECT_HINT } from "../lib/subjects";
import { fromInput, iso } from "../lib/time";

async function open({ subject = "", reason, since, until, tenant }: Params): Promise<void> {
  const time = (text?: string) => (text ? iso(fromInput(text)) : undefined);
  const request = { subject, reason, since: time(since), until: time(until), tenant: tenant?.trim() };
  const { id, existing } = await api.openIncident(request);
  navigate("incidents", { id, existing: existing ? "true" : "" });
}

export function OpenIncident({ subject }: { subject?: string }) {
  const { isAdministrator, isSuperuser } = useCaller();
  const [isOpen, setOpen] = useState(false);
  if (!isAdministrator) return null;
  return (
    <>
      <button type="button" onClick={() => setOpen(true)}>
        Open an incident
      </button>
      {isOpen && (
        <ActionDialog title="Open an incident" submit="Open" run={open} onClose={() => setOpen(false)}>
          <Input
            label="Person, workload or leaked path"
            placeholder={SUBJECT_HINT}
            name="subject"
            defaultValue={subject}
            required
          />
          <Input label="Reason" name="reason" />
          <div class="filters">
            <Input label="Since (UTC, optional)" name="since" type="datetime-local" step={1} />
            <Input label="Until (UTC, optional)" name="until" type="datetime-local" step={1} />
          </div>
          {isSuperuser && (
            <Input label="Only this tenant, whose pilots then see it" name="tenant" placeholder="all tenants" />
          )}
          <p>This blocks nobody. The next page offers to block the logins that it finds.</p>
        </ActionDialog>
      )}
    </>
  );
}
