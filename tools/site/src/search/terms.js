import { stemmer } from "stemmer";
import { SPELLINGS, STOP_WORDS } from "./vocabulary.js";

const stems = new Map();

function stem(word) {
  if (!stems.has(word)) stems.set(word, stemmer(word));
  return stems.get(word);
}

/** The stems of a text's words. A name such as `SPIKE_NEXUS_DATA_DIR` or `--dry-run` also counts as a whole. */
export function termsOf(text) {
  const normalized = SPELLINGS.reduce((result, [from, to]) => result.replace(from, to), text.toLowerCase());
  return (normalized.match(/[\p{L}\d]+(?:[_.-][\p{L}\d]+)*/gu) ?? []).flatMap((name) => {
    const words = name.split(/[_.-]/);
    const terms = words.filter((word) => !STOP_WORDS.has(word)).map(stem);
    return words.length > 1 ? [name, ...terms] : terms;
  });
}

/** Adjacent terms, which tell "add a node" from a text that merely has both words. */
export const pairsOf = (terms) => terms.slice(1).map((term, i) => [terms[i], term].sort().join(" "));

function tokenize(text, field) {
  // Pairs from all text would multiply the size of the index.
  if (field === "text" || field === "code") return termsOf(text);
  return text
    .split("\n")
    .map(termsOf)
    .flatMap((terms) => [...terms, ...pairsOf(terms)]);
}

export const INDEX_OPTIONS = {
  fields: ["heading", "summary", "text", "code"],
  tokenize,
  searchOptions: { tokenize: (term) => [term], bm25: { k: 1.2, b: 0.5, d: 0 } },
};
