import { isString, toText } from "./json";

/** Bounds time and memory. Beyond it, equal lines between the first and the last difference may count as changed. */
const MAX_LINE_PAIRS = 4_000_000;

/** For each of two texts, the numbers of the lines that the other lacks, from 1. */
export type ChangedLines = [number[], number[]];

/** Takes JSON texts. Finds nothing unless both are strings and one has several lines. */
export function changedLines(from = "", to = ""): ChangedLines {
  if (!isString(from) || !isString(to)) return [[], []];
  const [before, after] = [toText(from).split("\n"), toText(to).split("\n")];
  if (before.length === 1 && after.length === 1) return [[], []];
  const shorter = Math.min(before.length, after.length);
  let head = 0;
  while (head < shorter && before[head] === after[head]) head++;
  let tail = 0;
  while (head + tail < shorter && before.at(-1 - tail) === after.at(-1 - tail)) tail++;
  return align(before.slice(head, before.length - tail), after.slice(head, after.length - tail), head + 1);
}

function align(before: string[], after: string[], firstNumber: number): ChangedLines {
  const common = before.length * after.length > MAX_LINE_PAIRS ? () => 0 : commonLengths(before, after);
  const changed: ChangedLines = [[], []];
  for (let i = 0, j = 0; i < before.length || j < after.length; ) {
    if (before[i] === after[j]) {
      i++;
      j++;
    } else if (i < before.length && (j === after.length || common(i + 1, j) >= common(i, j + 1))) {
      changed[0].push(firstNumber + i++);
    } else {
      changed[1].push(firstNumber + j++);
    }
  }
  return changed;
}

/** The length of the longest common subsequence for each pair of suffixes. */
function commonLengths(before: string[], after: string[]) {
  const width = after.length + 1;
  const lengths = new Uint16Array((before.length + 1) * width);
  const at = (i: number, j: number) => lengths[i * width + j] ?? 0;
  for (let i = before.length - 1; i >= 0; i--) {
    for (let j = after.length - 1; j >= 0; j--) {
      lengths[i * width + j] = before[i] === after[j] ? at(i + 1, j + 1) + 1 : Math.max(at(i + 1, j), at(i, j + 1));
    }
  }
  return at;
}
