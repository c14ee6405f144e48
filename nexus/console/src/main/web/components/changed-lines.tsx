import { toText } from "../lib/json";

const MAX_LINE_NUMBERS = 5;

/** Says where a hidden text differs. */
export function LineNumbers({ lines = [] }: { lines?: number[] }) {
  if (lines.length === 0) return null;
  const listed = `${lines.length === 1 ? "line" : "lines"} ${lines.join(", ")}`;
  return <span class="muted"> ({lines.length > MAX_LINE_NUMBERS ? `${lines.length} lines` : listed})</span>;
}

/** A revealed text with its removed or added lines marked. */
export function MarkedText({ json, lines, isNewer }: { json: string; lines: number[]; isNewer: boolean }) {
  const changed = new Set(lines);
  const Mark = isNewer ? "ins" : "del";
  const render = (line: string, index: number) =>
    changed.has(index + 1) ? <Mark class={isNewer ? "good" : "bad"}>{line}</Mark> : <span>{line}</span>;
  return <pre class="lines">{toText(json).split("\n").map(render)}</pre>;
}
