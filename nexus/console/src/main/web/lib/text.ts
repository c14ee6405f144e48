import { options } from "preact";

const INVISIBLE = /[^\P{Cc}\n\t]|[\p{Cf}\p{Zl}\p{Zp}]/gu;

function escapeCharacter(character: string): string {
  return `\\u{${character.codePointAt(0)?.toString(16)}}`;
}

function escapeChild(child: unknown): unknown {
  if (Array.isArray(child)) return child.map(escapeChild);
  return typeof child === "string" ? child.replace(INVISIBLE, escapeCharacter) : child;
}

/** Shows control and formatting characters as escapes in all text, so that one name cannot pose as another. */
export function escapeInvisibleCharacters(): void {
  options.vnode = ({ type, props }) => {
    if (typeof type === "string" && "children" in props) {
      Object.assign(props, { children: escapeChild(props.children) });
    }
  };
}

/** Shows the white space in a path that a browser would hide: at the ends of a segment, and repeated. */
export function showSpaces(path: string): string {
  return path.replace(/(?<=^|\/)\s+|\s+(?=\/|$)|\s{2,}/g, (spaces) =>
    spaces.replaceAll(" ", "␣").replace(/\s/g, escapeCharacter),
  );
}

export function number(value: number): string {
  return value.toLocaleString("en-US");
}

export function count(value: number, singular: string, plural = `${singular}s`): string {
  return `${number(value)} ${value === 1 ? singular : plural}`;
}

export function bytes(value: number): string {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, value)) / 10));
  return `${Number((value / 1024 ** power).toFixed(1))} ${["B", "KiB", "MiB", "GiB", "TiB"][power]}`;
}

/** Turns one of the API's clauses into a sentence. An identifier at the start keeps its case. */
export function sentence(clause: string): string {
  const start = /^[a-z]+(\d*[A-Z]|\S*[@/:_]\S)/.test(clause) ? clause.charAt(0) : clause.charAt(0).toUpperCase();
  return `${start}${clause.slice(1)}${/[.?]$/.test(clause) ? "" : "."}`;
}
