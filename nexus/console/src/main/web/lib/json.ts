/** A key, and its value as JSON text. */
export type Member = [key: string, json: string];

/** Splits a valid JSON object. JSON.parse would round large numbers and reorder numeric keys. */
export function members(object: string): Member[] {
  const found: Member[] = [];
  let depth = 0;
  let key: string | undefined;
  let start = 0;
  for (const { 0: token, index } of object.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\],:]/g)) {
    if (depth === 1 && key === undefined && token.startsWith('"')) {
      key = JSON.parse(token);
    } else if (depth === 1 && token === ":") {
      start = index + 1;
    } else if (depth === 1 && key !== undefined && (token === "," || token === "}")) {
      found.push([key, object.slice(start, index).trim()]);
      key = undefined;
    }
    if (token === "{" || token === "[") depth++;
    if (token === "}" || token === "]") depth--;
  }
  return found;
}

export function toObject(all: Member[]): string {
  return `{${all.map(([key, json]) => `${JSON.stringify(key)}:${json}`).join(",")}}`;
}

export function isString(json: string): boolean {
  return json.startsWith('"');
}

/** The name of a JSON text's type; undefined if it is not JSON. */
export function typeOf(text: string): string | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return value === null ? "null" : Array.isArray(value) ? "array" : typeof value;
  } catch {
    return undefined;
  }
}

/** A string without its quotes, or any other value as JSON. */
export function toText(json: string): string {
  return isString(json) ? JSON.parse(json) : json;
}

/** One spelling for JSON texts that differ only in escapes, or in the order of an object's keys. */
export function canonical(json: string): string {
  if (isString(json)) return JSON.stringify(JSON.parse(json));
  if (!json.startsWith("{")) return json;
  const sorted = members(json).sort(([a], [b]) => (a < b ? -1 : 1));
  return toObject(sorted.map(([key, value]) => [key, canonical(value)]));
}
