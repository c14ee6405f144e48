import { pairsOf, termsOf } from "./terms.js";
import { SYNONYMS } from "./vocabulary.js";

const SYNONYM_WEIGHT = 0.7;
const PAIR_WEIGHT = 0.6;

const synonyms = Object.entries(SYNONYMS).map((sides) => sides.map(termsOf));
const synonymsOf = (term) => synonyms.flatMap(([from, to]) => (from.includes(term) ? to : []));

/** `words` has the weighted variants of each word or pair. `favored` starts the URLs that suit the kind of query. */
export function parseQuery(query, index) {
  const all = [...new Set(termsOf(query))];
  const prefix = { prefix: true };
  // The name of a flag or setting matches only as a whole.
  if (/^(--\S+|\S+_\S+)$/.test(query) && all.length > 0 && index.search(all[0], prefix).length > 0) {
    return { favored: "docs/reference/", words: [[{ term: all[0], weight: 1, options: prefix }]] };
  }
  // Every page is about the product.
  const terms = all.length > 1 ? all.filter((term) => term !== "spike") : all;
  const pairs = all.slice(1).map((term, i) => pairVariantsOf(all[i], term));
  const isDefinition = /^what (is|are) /i.test(query) && terms.length <= 2;
  return {
    favored: isDefinition ? "docs/concepts" : undefined,
    words: [...terms.map((term) => variantsOf(term, index)), ...pairs],
  };
}

function variantsOf(term, index) {
  const others = synonymsOf(term);
  if (others.length === 0 && index.search(term).length === 0) {
    // An unknown word is probably unfinished or misspelled.
    const options = { prefix: true, fuzzy: term.length > 4 && 0.25, maxFuzzy: 2 };
    return [{ term, weight: 2, options }];
  }
  const variant = (word, weight) => ({ term: word, weight: weight * rarity(word, index) });
  return [variant(term, 1), ...others.map((other) => variant(other, SYNONYM_WEIGHT))];
}

function pairVariantsOf(first, second) {
  const variant = (pair, weight) => ({ term: pairsOf(pair)[0], weight: weight * PAIR_WEIGHT });
  return [
    variant([first, second], 1),
    ...synonymsOf(first).map((other) => variant([other, second], SYNONYM_WEIGHT)),
    ...synonymsOf(second).map((other) => variant([first, other], SYNONYM_WEIGHT)),
  ];
}

/** MiniSearch rates a term field by field, and so overrates a common word that few headings have. */
const rarity = (term, index) => Math.sqrt(Math.log(1 + index.documentCount / (10 + index.search(term).length)));
