import { useCaller } from "../lib/caller";
import { toReadable } from "../lib/ids";
import { toText } from "../lib/json";
import { href } from "../lib/route";
import { showSpaces } from "../lib/text";

export function Time({ value }: { value: string }) {
  return <time dateTime={value}>{value.slice(0, 19).replace("T", " ")}</time>;
}

/** Lets a long path wrap after its slashes. */
export function wrappable(path: string) {
  const segments = showSpaces(path).split(/(?<=\/)/);
  // biome-ignore lint/suspicious/noArrayIndexKey: the breaks have no state
  return segments.flatMap((segment, index) => [segment, <wbr key={index} />]);
}

/** An ID can be an opaque number, so its login is shown too, unless the ID has that name. */
export function Identity({ id, login = "" }: { id: string; login?: string }) {
  const name = login.slice(login.indexOf(":") + 1);
  return (
    <>
      {useCaller().seesAudit && id.startsWith("spiffe://") ? (
        <a class="mono" href={href("incident", { actor: id })}>
          {wrappable(toReadable(id))}
        </a>
      ) : (
        <code>{wrappable(toReadable(id))}</code>
      )}
      {name && !toReadable(id).endsWith(`/${name}`) && <div class="muted">{wrappable(login)}</div>}
    </>
  );
}

export function SecretLink({ path, asOf }: { path: string; asOf?: string }) {
  return (
    <a class="mono" href={href("secret", { path, asOf })}>
      {wrappable(path)}
    </a>
  );
}

export function Labels({ labels = {} }: { labels?: Record<string, string> }) {
  return Object.entries(labels).map(([key, value]) => (
    <div key={key}>
      <code>{key}</code> = <code>{value}</code>
    </div>
  ));
}

/** A secret value, which is undefined until the user reveals it. */
export function Hidden({ json }: { json?: string }) {
  return json === undefined ? <span class="muted">Hidden</span> : <pre>{toText(json)}</pre>;
}

/** A button in a table's row. `of` names the row for screen readers. */
export function RowButton({ label, of, onClick }: { label: string; of: string; onClick(): void }) {
  return (
    <button type="button" class="link" onClick={onClick}>
      {label}
      <span class="hidden-label"> {of}</span>
    </button>
  );
}
