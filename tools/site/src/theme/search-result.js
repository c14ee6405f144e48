import { termsOf } from "../search/terms.js";

const EXCERPT_WORDS = 36;

export function renderResult({ url, title, chapter, sections: [best, ...others] }, root) {
  const link = ({ anchor }, text) =>
    Object.assign(element("a", text), { href: new URL(url + (anchor && `#${anchor}`), root) });
  return element(
    "li",
    element("small", chapter),
    element("h2", link(best, best.anchor ? `${title} › ${best.heading}` : title)),
    element("p", ...excerpt(best)),
    element("div", ...others.map((section) => link(section, section.heading))),
  );
}

/** Starts at the sentence with the most terms, and marks them. */
function excerpt({ text, terms }) {
  const countTerms = (passage) => new Set(termsOf(passage).filter((term) => terms.includes(term))).size;
  const sentences = text.split(/\n|(?<=\.) /);
  const counts = sentences.map(countTerms);
  const words = sentences
    .slice(counts.indexOf(Math.max(...counts)))
    .join(" ")
    .trim()
    .split(/\s+/);
  const shown = words.slice(0, EXCERPT_WORDS).flatMap((word) => [countTerms(word) ? element("mark", word) : word, " "]);
  return words.length > EXCERPT_WORDS ? [...shown, "…"] : shown;
}

function element(tag, ...children) {
  const node = document.createElement(tag);
  node.append(...children);
  return node;
}
