import { useRef } from "preact/hooks";
import { Loading } from "../components/states";
import { api } from "../lib/api";
import { useLoad } from "../lib/load";
import type { Params, Route } from "../lib/route";
import { SecretsPage } from "./secrets";

/** Each level costs a request. */
const MAX_DEPTH = 8;

async function findCommonFolder(signal: AbortSignal): Promise<string> {
  let prefix = "";
  for (let depth = 0; depth < MAX_DEPTH; depth++) {
    const { names, next } = await api.names({ prefix, limit: 2 }, { signal });
    const [first] = names;
    if (!first?.folder || names.length > 1 || next) break;
    prefix = first.path;
  }
  return prefix;
}

/** For a caller without a role: the deepest folder that contains all secrets that the caller may see. */
export function DeveloperStartPage({ route }: { route: Route }) {
  const { data: prefix, loading } = useLoad("folder", findCommonFolder);
  // A refresh must not change the folder or close a dialog.
  const params = useRef<Params>();
  // After a failure, the listing of the root reports the cause.
  if (!loading) params.current ??= prefix ? { prefix } : {};
  return params.current ? <SecretsPage route={{ ...route, params: params.current }} /> : <Loading />;
}
