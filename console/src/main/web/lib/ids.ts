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

export function fromReadable(id: string): string {
  return id.replace(SEGMENT, (segment) => (ADDRESS.test(segment) ? escapeAddress(segment) : segment));
}
