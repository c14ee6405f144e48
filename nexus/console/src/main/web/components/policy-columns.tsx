import type { Schema } from "../lib/api";
import { TimeLimit } from "./time-limit";

type Policy = Schema["PolicyDetails"];

/** The table columns that show what a policy grants. */
export const GRANT_COLUMNS = {
  Paths: (policy: Policy) => (
    <>
      <code>{policy.pathPattern}</code>
      {policy.excludePatterns?.map((pattern) => (
        <div key={pattern}>
          except <code>{pattern}</code>
        </div>
      ))}
    </>
  ),
  Permissions: (policy: Policy) => (
    <>
      {policy.permissions?.filter((each) => !each.startsWith("has-")).join(", ")}
      <TimeLimit limit={policy.timeLimit} />
    </>
  ),
};
