import { useState } from "preact/hooks";
import { AsOfBanner, AsOfPicker } from "../components/as-of";
import { Badge, Dialog, Facts, focusHeading, Heading, Panel } from "../components/layout";
import { Failure, Loaded, Notice } from "../components/states";
import { Table } from "../components/tables";
import { Identity, Labels, Time } from "../components/values";
import { api, type Schema } from "../lib/api";
import { useCaller } from "../lib/caller";
import { useAction, useLoad } from "../lib/load";
import { href, type Route } from "../lib/route";
import { sentence, showSpaces } from "../lib/text";
import { asOfHeader } from "../lib/time";
import { expiry, invalidity } from "../lib/validity";
import { RollbackExposure } from "./rollback-exposure";
import { Readers, WhoCan } from "./secret-access";
import { SecretRenewal } from "./secret-renewal";
import { SecretValues } from "./secret-values";
import { Breadcrumbs } from "./secrets";

type Details = Schema["SecretDetails"];
type OnWritten = (written: Schema["WriteSecretAnswer"]) => void;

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
      {/* The key discards revealed values when the secret or the time changes. */}
      <Secret key={JSON.stringify([path, asOf])} path={path} asOf={asOf} />
    </>
  );
}

function Secret({ path, asOf }: { path: string; asOf?: string }) {
  const { seesAudit } = useCaller();
  const load = useLoad(path, async (signal) => api.details({ path }, { signal, asOf: asOfHeader(asOf) }));
  const [selected, setSelected] = useState(0);
  const [written, setWritten] = useState<Schema["WriteSecretAnswer"]>();
  const onWritten: OnWritten = (answer) => {
    setWritten(answer);
    setSelected(0);
    load.reload();
    focusHeading();
  };
  return (
    <Loaded load={load}>
      {(details) => {
        const version = selected || details.currentVersion;
        const invalid = invalidity(details.attributes, asOf);
        return (
          <>
            {written && (
              <Notice tone={written.warning ? "warning" : "good"} title={`Saved as version ${written.version}`}>
                {written.warning && sentence(written.warning)}{" "}
                {written.lostKeys.length > 0 &&
                  `It no longer has these keys: ${written.lostKeys.map((key) => `'${key}'`).join(", ")}`}
              </Notice>
            )}
            {invalid && <Notice tone="warning" title={`This secret is ${invalid}`} />}
            <div class="columns">
              {invalid ? (
                <SecretRenewal details={details} asOf={asOf} onWritten={onWritten} />
              ) : (
                <SecretValues key={version} details={details} version={version} asOf={asOf} onWritten={onWritten} />
              )}
              <Metadata details={details} asOf={asOf} />
            </div>
            <Versions details={details} asOf={asOf} shown={version} onSelect={setSelected} onWritten={onWritten} />
            {seesAudit && !asOf && <Readers path={path} version={details.currentVersion} />}
            {seesAudit && <WhoCan path={path} asOf={asOf} />}
          </>
        );
      }}
    </Loaded>
  );
}

function Metadata({ details, asOf }: { details: Details; asOf?: string }) {
  const { attributes, customMetadata, readTime } = details;
  const time = (value?: string | null) => value && <Time value={value} />;
  const labels = (map?: Record<string, string>) => Object.keys(map ?? {}).length > 0 && <Labels labels={map} />;
  return (
    <Panel title="Metadata">
      <Facts
        facts={{
          "Created (UTC)": time(details.createdTime),
          "Updated (UTC)": time(details.updatedTime),
          // The API returns the latest read for any point in time.
          "Last read (UTC)": !asOf && time(readTime),
          "Valid from (UTC)": time(attributes?.notBefore),
          "Valid until (UTC)": time(attributes?.expirationDate),
          "Version lifetime": details.deleteVersionAfter,
          "Versions kept": details.maxVersions,
          "Check-and-set": details.casRequired && "Required",
          "Keys that are not secret": details.nonSecretKeys?.join(", "),
          Type: attributes?.type,
          Workload: attributes?.spiffeId && <Identity id={attributes.spiffeId} />,
          Labels: labels(attributes?.labels),
          Annotations: labels(attributes?.annotations),
          Custom: labels(customMetadata),
        }}
      />
    </Panel>
  );
}

function Versions(props: {
  details: Details;
  asOf?: string;
  shown: number;
  onSelect(version: number): void;
  onWritten: OnWritten;
}) {
  const { details, shown } = props;
  const { isAuditor } = useCaller();
  const [target, setTarget] = useState(0);
  const invalid = invalidity(details.attributes, props.asOf);
  return (
    <Panel title="Versions">
      <Table
        rows={details.versions}
        empty="This secret has no versions."
        columns={{
          Version: ({ version }) => version,
          State: ({ version, state, expiryTime, endedTime }) => {
            // The API reports a version whose lifetime has ended as deleted at that time.
            if (expiryTime && expiryTime === endedTime) return <Badge tone="warning">expired</Badge>;
            if (state !== "live") return <Badge tone="warning">{state}</Badge>;
            if (invalid) return <Badge tone="warning">{invalid}</Badge>;
            return version === details.currentVersion ? <Badge tone="good">current</Badge> : <Badge>live</Badge>;
          },
          "Written (UTC)": (row) => <Time value={row.createdTime} />,
          By: (row) => <Identity id={row.writtenBy} />,
          "Expires (UTC)": (row) => {
            const time = expiry(details, row);
            return time ? <Time value={time} /> : row.state === "live" && "Never";
          },
          ...(!isAuditor &&
            !invalid && {
              Actions: ({ version, state }: Schema["SecretDetailsVersion"]) =>
                state === "live" && (
                  <div class="row">
                    <button type="button" aria-disabled={version === shown} onClick={() => props.onSelect(version)}>
                      Select<span class="hidden-label"> version {version}</span>
                    </button>
                    {version !== details.currentVersion && !props.asOf && (
                      <button type="button" onClick={() => setTarget(version)}>
                        Roll back<span class="hidden-label"> to version {version}</span>
                      </button>
                    )}
                  </div>
                ),
            }),
        }}
      />
      {target > 0 && <Rollback {...props} version={target} onClose={() => setTarget(0)} />}
    </Panel>
  );
}

function Rollback(props: { details: Details; version: number; onWritten: OnWritten; onClose(): void }) {
  const { details, version, onClose } = props;
  const { seesAudit } = useCaller();
  const action = useAction();
  const rollBack = async () => {
    props.onWritten(await api.write(details.path, await api.read(details.path, version), details.currentVersion));
    onClose();
  };
  return (
    <Dialog title={`Roll back to version ${version}?`} onClose={onClose}>
      <p>This writes its values as a new version. They are not shown, but the audit log records that you read them.</p>
      {seesAudit ? (
        <RollbackExposure path={details.path} version={version} />
      ) : (
        <p>Only an administrator or auditor can check whether these values are exposed.</p>
      )}
      <Failure error={action.error} />
      <div class="row">
        <button type="button" onClick={onClose}>
          Cancel
        </button>
        <button type="button" class="primary" aria-disabled={action.busy} onClick={() => action.run(rollBack)}>
          Roll back
        </button>
      </div>
    </Dialog>
  );
}
