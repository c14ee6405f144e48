import type { ComponentType } from "preact";
import { useState } from "preact/hooks";
import { AsOfBanner, AsOfPicker } from "../components/as-of";
import { Heading } from "../components/layout";
import { PathTabs } from "../components/path-tabs";
import { announceOutcome, LastLoaded, Notice, type Outcome } from "../components/states";
import { api } from "../lib/api";
import { type Capabilities, loadCapabilities, useCaller } from "../lib/caller";
import { useLoad } from "../lib/load";
import { href, type Route } from "../lib/route";
import { showSpaces } from "../lib/text";
import { asOfHeader } from "../lib/time";
import { invalidity } from "../lib/validity";
import { CompareSecret } from "./compare";
import { OpenIncident } from "./incident-open";
import { RuleDialog } from "./rotation-rule";
import { WhoCan } from "./secret-access";
import type { SecretDialogProps, SecretProps } from "./secret-context";
import { DeleteSecret, lastDeleted, UndeleteSecret } from "./secret-delete";
import { ExposureBanner, useExposure } from "./secret-exposure";
import { ImportDialog } from "./secret-keys";
import { Metadata } from "./secret-metadata";
import { MoveDialog } from "./secret-move";
import { Readers } from "./secret-readers";
import { SecretRotation } from "./secret-rotation";
import { SecretValues } from "./secret-values";
import { Versions } from "./secret-versions";
import { Breadcrumbs } from "./secrets";

export function SecretPage({ route }: { route: Route }) {
  const { path = "", asOf } = route.params;
  const { seesAudit } = useCaller();
  return (
    <>
      <Breadcrumbs path={path} asOf={asOf} />
      <Heading
        title="Secret"
        actions={
          <>
            <AsOfPicker route={route} />
            {!asOf && <OpenIncident subject={path} />}
            {seesAudit && (
              <a class="button" href={href("audit", { path, last: "30d" })}>
                Audit records
              </a>
            )}
          </>
        }
      >
        {showSpaces(path)}
      </Heading>
      <AsOfBanner route={route} />
      {!asOf && <PathTabs of={{ path }} current="contents" />}
      {/* The key discards revealed values when the secret or the time changes. */}
      <Secret key={JSON.stringify([path, asOf])} path={path} asOf={asOf} />
    </>
  );
}

function readOnly(capabilities: Capabilities): Capabilities {
  return { ...capabilities, may: (operation) => operation === "secret get" && capabilities.may(operation) };
}

function Secret({ path, asOf }: { path: string; asOf?: string }) {
  const { seesAudit } = useCaller();
  const load = useLoad(path, async (signal) => {
    const [details, capabilities] = await Promise.all([
      api.details({ path }, { signal, asOf: asOfHeader(asOf) }),
      loadCapabilities(path, signal),
    ]);
    return { details, capabilities: asOf ? readOnly(capabilities) : capabilities };
  });
  const exposure = useExposure(path, Boolean(load.last) && !asOf, load.last?.details);
  const [selected, setSelected] = useState(0);
  const onChanged = (outcome: Outcome) => {
    announceOutcome(outcome);
    setSelected(0);
    load.reload();
  };
  return (
    <LastLoaded load={load}>
      {({ details, capabilities }) => {
        const secret: SecretProps = {
          details,
          capabilities,
          asOf,
          onChanged,
          reload: load.reload,
          isReloading: load.loading,
        };
        const version = selected || details.currentVersion;
        const invalid = invalidity(details.attributes, asOf);
        return (
          <>
            {exposure && <ExposureBanner {...exposure} />}
            {invalid && <Notice tone="warning" title={`This secret is ${invalid}`} />}
            {details.currentVersion === 0 && <NoCurrentVersion {...secret} />}
            <Actions {...secret} />
            <div class="columns">
              <SecretValues {...secret} version={version} isInvalid={Boolean(invalid)} />
              <Metadata {...secret} />
            </div>
            {details.rotation && <SecretRotation {...secret} rotation={details.rotation} />}
            <Versions
              {...secret}
              shown={version}
              onSelect={(chosen) => setSelected(chosen === details.currentVersion ? 0 : chosen)}
            />
            {exposure && <Readers {...exposure} />}
            {seesAudit && asOf && <WhoCan path={path} asOf={asOf} />}
          </>
        );
      }}
    </LastLoaded>
  );
}

function NoCurrentVersion({ details }: SecretProps) {
  const [newest] = details.versions;
  if (!newest) return null;
  const isExpired = newest.expiryTime && newest.expiryTime === newest.endedTime;
  return (
    <Notice tone="warning" title={`This secret is ${isExpired ? "expired" : newest.state}`}>
      {details.versions.some(({ state }) => state === "live") &&
        "Clients do not find it, although an older version is live. To serve that one, roll back to it under Versions."}
    </Notice>
  );
}

function Actions(secret: SecretProps) {
  const { may } = secret.capabilities;
  const isLive = secret.details.currentVersion > 0;
  const [open, setOpen] = useState<{ Dialog: ComponentType<SecretDialogProps> }>();
  const offered = (
    [
      ["Import .env", ImportDialog, may("secret put")],
      [
        "Add rotation rule",
        RuleDialog,
        isLive && may("secret terms") && !secret.details.rotation && secret.details.attributes?.type !== "workload",
      ],
      [
        "Compare and promote",
        CompareSecret,
        isLive && !secret.asOf && may("secret get") && !secret.details.path.endsWith("/"),
      ],
      ["Move", MoveDialog, isLive && may("secret get") && may("secret delete")],
      ["Delete", DeleteSecret, secret.details.versions.some(({ state }) => state === "live") && may("secret delete")],
      ["Undelete", UndeleteSecret, !isLive && may("secret undelete") && lastDeleted(secret.details).length > 0],
    ] as const
  ).filter(([, , isOffered]) => isOffered);
  return offered.length === 0 && !open ? null : (
    <div class="row">
      {offered.map(([label, Dialog]) => (
        <button
          key={label}
          type="button"
          class={label === "Delete" ? "danger" : ""}
          onClick={() => setOpen({ Dialog })}
        >
          {label}
        </button>
      ))}
      {open && <open.Dialog {...secret} onClose={() => setOpen(undefined)} />}
    </div>
  );
}
