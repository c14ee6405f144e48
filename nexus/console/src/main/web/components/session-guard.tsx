import { useLayoutEffect, useState } from "preact/hooks";
import { api } from "../lib/api";
import { useCaller } from "../lib/caller";
import { onInvalidToken, setToken } from "../lib/http";
import { useLoad } from "../lib/load";
import { type Config, renew } from "../lib/session";
import { sentence } from "../lib/text";
import { discardInput } from "../lib/unsaved";
import { Dialog } from "./layout";
import { Failure } from "./states";

interface Props {
  config: Config;
  onSignOut(): void;
}

/** When the session ends, covers the page and holds its requests until the user has signed in again. */
export function SessionGuard(props: Props) {
  const [ended, setEnded] = useState<{ message: string; resume(): void }>();
  useLayoutEffect(() => onInvalidToken((message) => new Promise((resume) => setEnded({ message, resume }))), []);
  const onRenewed = () => {
    setEnded(undefined);
    ended?.resume();
  };
  return ended ? <Renewal {...props} message={ended.message} onRenewed={onRenewed} /> : null;
}

function Renewal({ config, message, onSignOut, onRenewed }: Props & { message: string; onRenewed(): void }) {
  const caller = useCaller();
  const [url, setUrl] = useState<string>();
  const load = useLoad("renewal", async (signal) => {
    setUrl(undefined);
    const token = await renew(config, signal, setUrl);
    const { spiffeId, login = "" } = await api.whoami({ token });
    // Someone else must neither see this page nor send its pending changes.
    if (spiffeId !== caller.spiffeId || login !== caller.login) {
      discardInput();
      return location.reload();
    }
    setToken(token);
    onRenewed();
  });
  return (
    <Dialog title="Your session has ended">
      <p>
        {config.login === "link"
          ? `${sentence(message)} Use --port ${location.port}, and open the new link in another tab.`
          : "It has expired or was revoked. Sign in again in a new tab."}{" "}
        This tab then continues where you left off, with your unsaved input.
      </p>
      <Failure error={load.error} />
      <div class="row">
        {load.error ? (
          <button type="button" onClick={load.reload}>
            Try again
          </button>
        ) : (
          url && (
            <a class="button primary" href={url} target="_blank" rel="noopener">
              Sign in again
            </a>
          )
        )}
        <button type="button" onClick={onSignOut}>
          Discard and sign out
        </button>
      </div>
    </Dialog>
  );
}
