import type { Schema } from "../lib/api";
import { Table } from "./tables";

type Grant = Schema["RoleGrant"];

function conditions({ boundClaims = {}, group, secretIdsPath }: Grant): string {
  const claims = Object.entries(boundClaims).map(([claim, values]) => `${claim}=${values.join("|")}`);
  const secretId = secretIdsPath && `has a secret ID, or the permission put on ${secretIdsPath}`;
  return [...claims, group && `in group ${group}`, secretId].filter(Boolean).join(", ");
}

/** The login roles that lead to access; nothing if there are none. */
export function RoleGrants({ roles = [] }: { roles?: Grant[] }) {
  if (roles.length === 0) return null;
  return (
    <Table
      rows={roles}
      empty=""
      columns={{
        "Login role": (row) => `${row.role ?? "A role"} of issuer ${row.issuer}`,
        Yields: (row) => row.spiffeId && <code>{row.spiffeId}</code>,
        If: conditions,
        "Allowed by": (row) => row.policy,
      }}
    />
  );
}
