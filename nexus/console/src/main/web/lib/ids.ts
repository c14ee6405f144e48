// The rules of EscapedIds.java.
const ADDRESS = /^[\w.+'-]+@[\w.-]+$/;
const SEGMENT = /(?<=[^/]\/)[^/ ]+/g;

function escapeAddress(address: string): string {
  return address.replace(/[_+'@]/g, (character) => `_${character.charCodeAt(0).toString(16)}`);
}

/** Shows `ann_40example.org` in a SPIFFE ID as `ann@example.org`. */
export function toReadable(id: string): string {
  return id.replace(SEGMENT, (segment) => {
    const text = segment.replace(/_([0-9a-f]{2})/g, (_, code) => String.fromCharCode(Number.parseInt(code, 16)));
    return ADDRESS.test(text) && escapeAddress(text) === segment ? text : segment;
  });
}

/** Leaves other subjects as they are. */
export function fromReadable(id: string): string {
  if (!id.startsWith("spiffe://")) return id;
  return id.replace(SEGMENT, (segment) => (ADDRESS.test(segment) ? escapeAddress(segment) : segment));
}

/** Splits a login or a SPIFFE ID that ends with an email address. `origin` is the issuer, or the rest of the ID. */
export function toPerson(subject: string): { address: string; origin: string } | undefined {
  const form = subject.startsWith("spiffe://") ? /^(\S+\/)([^/]+)$/ : /^([\w./-]+):(.+)$/;
  const [, origin = "", address = ""] = form.exec(toReadable(subject)) ?? [];
  return /^[^\s:/@]+@[^\s:/@]+$/.test(address) ? { address, origin } : undefined;
}
