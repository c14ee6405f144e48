import MiniSearch from "minisearch";
import { parseQuery } from "./query.js";
import { INDEX_OPTIONS } from "./terms.js";

const BOOST = { heading: 1.6, summary: 0.8, text: 1, code: 0.3 };
const PAGE_WEIGHT = 0.7;
const FAVORED_WEIGHT = 2;
const PHRASE_WEIGHT = 2;
const MAX_PAGES = 15;
const MAX_SECTIONS = 3;

const byScore = (a, b) => b.score - a.score;

/** Returns a function from a query to the best pages, each with its best sections and the terms that those match. */
export function createSearch({ pages, sections, ...indexes }) {
  const pageIndex = MiniSearch.loadJS(indexes.pageIndex, INDEX_OPTIONS);
  const sectionIndex = MiniSearch.loadJS(indexes.sectionIndex, INDEX_OPTIONS);

  return (query) => {
    const { words, favored } = parseQuery(query, sectionIndex);
    const pageMatches = match(pageIndex, words);
    const sectionMatches = [...match(sectionIndex, words).values()];
    // Finds the explanation of a pasted error message.
    const phrase = query.toLowerCase();
    for (const found of sectionMatches) {
      const { heading, text } = sections[found.id];
      if (phrase.includes(" ") && `${heading} ${text}`.toLowerCase().includes(phrase)) found.score *= PHRASE_WEIGHT;
    }
    const results = new Map();
    for (const { id, score, terms } of sectionMatches.sort(byScore)) {
      const { page } = sections[id];
      if (!results.has(page)) {
        const total = score + PAGE_WEIGHT * (pageMatches.get(page)?.score ?? 0);
        const weight = pages[page].weight * (favored && pages[page].url.startsWith(favored) ? FAVORED_WEIGHT : 1);
        results.set(page, { ...pages[page], score: total * weight, sections: [] });
      }
      const best = results.get(page).sections;
      if (best.length < MAX_SECTIONS && score > (best[0]?.score ?? 0) / 2) best.push({ ...sections[id], score, terms });
    }
    return [...results.values()].sort(byScore).slice(0, MAX_PAGES);
  };
}

/** Scores documents by the best variant of each word, and favors those that have many of the words. */
function match(index, words) {
  const matches = new Map();
  for (const variants of words) {
    const hits = variants.flatMap(({ term, weight, options }) =>
      index.search(term, { boost: BOOST, ...options }).map((hit) => ({ ...hit, score: hit.score * weight })),
    );
    const best = new Map(
      hits
        .sort(byScore)
        .reverse()
        .map((hit) => [hit.id, hit]),
    );
    for (const { id, score, terms } of best.values()) {
      const found = matches.get(id) ?? { id, sum: 0, count: 0, terms: [] };
      found.sum += score;
      found.count++;
      found.score = found.sum * Math.sqrt(found.count / words.length);
      found.terms.push(...terms);
      matches.set(id, found);
    }
  }
  return matches;
}
