import type { ComponentChild } from "preact";
import { Facts, Panel } from "../components/layout";
import { RoleGrants } from "../components/role-grants";
import { Notice } from "../components/states";
import { Identity, SecretLink } from "../components/values";
import type { Schema } from "../lib/api";
import { number } from "../lib/text";

function Sample({ items, total, show }: { items: string[]; total: number; show(item: string): ComponentChild }) {
  return (
    <>
      {items.map((item) => (
        <div key={item}>{show(item)}</div>
      ))}
      {total > items.length && <div class="muted">and {number(total - items.length)} more</div>}
    </>
  );
}

export function PolicyMatches({ matches }: { matches: Schema["PolicyMatches"] }) {
  const { secrets, secretCount, operations, identities, identityCount, roles, truncated } = matches;
  const atLeast = truncated ? "at least " : "";
  return (
    <Panel title="What it matches now">
      {!truncated && secretCount + operations.length === 0 && (
        <Notice tone="warning" title="It matches no secret">
          Check the path pattern, unless the secrets are yet to be written.
        </Notice>
      )}
      {!truncated && identityCount + roles.length === 0 && (
        <Notice tone="warning" title="It matches no known identity or login role">
          Check the identity pattern or group, unless the workload has made no request yet.
        </Notice>
      )}
      <Facts
        facts={{
          [`Secrets (${atLeast}${number(secretCount)})`]: secretCount > 0 && (
            <Sample items={secrets} show={(path) => <SecretLink path={path} />} total={secretCount} />
          ),
          Operations: operations.join(", "),
          [`Known identities (${atLeast}${number(identityCount)})`]: identityCount > 0 && (
            <Sample items={identities} show={(id) => <Identity id={id} />} total={identityCount} />
          ),
        }}
      />
      <RoleGrants roles={roles} />
    </Panel>
  );
}
