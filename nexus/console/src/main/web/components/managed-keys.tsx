import { Checkbox } from "./forms";
import { Notice } from "./states";

/** Keeps its form from being submitted until the user accepts a change to these keys, if there are any. */
export function ConfirmManagedKeys({ keys = [] }: { keys?: string[] }) {
  return keys.length === 0 ? null : (
    <>
      <Notice tone="warning" title={`A rotation rule manages ${keys.join(", ")}`}>
        This changes or revokes no credential at a database or provider, so applications may fail to log in. To get new
        values, rotate the secret that has the rule.
      </Notice>
      <Checkbox key={keys.join()} label="Change managed keys anyway" required />
    </>
  );
}
