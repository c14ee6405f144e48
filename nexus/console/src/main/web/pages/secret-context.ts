import type { Outcome } from "../components/states";
import type { Schema } from "../lib/api";
import type { Capabilities } from "../lib/caller";
import { showSpaces } from "../lib/text";

/** What the panels and dialogs of a secret's page share. */
export interface SecretProps {
  details: Schema["SecretDetails"];
  /** Allows no changes while an earlier state is shown. */
  capabilities: Capabilities;
  asOf?: string;
  /** Whether `details` is about to be replaced, as after the user's own change. */
  isReloading: boolean;
  /** Reports a change, and loads the secret again. */
  onChanged(outcome: Outcome): void;
  reload(): void;
}

export interface SecretDialogProps extends SecretProps {
  onClose(): void;
}

export function quoted(keys: string[]): string {
  return keys.map((key) => `'${showSpaces(key)}'`).join(", ");
}

export function withWarning(title: string, { warning }: { warning?: string }): Outcome {
  return { title, warnings: warning ? [warning] : [] };
}

export function saved({ version, warning, lostKeys }: Omit<Schema["WriteSecretAnswer"], "neighbours">): Outcome {
  const lost = lostKeys.length > 0 ? [`It no longer has these keys: ${quoted(lostKeys)}`] : [];
  return { title: `Saved as version ${version}`, warnings: [...(warning ? [warning] : []), ...lost] };
}

/** Empty if the caller may not see them. */
export function keysOf(details: Schema["SecretDetails"], version = details.currentVersion): string[] {
  return details.versions.find((each) => each.version === version)?.keys ?? [];
}
