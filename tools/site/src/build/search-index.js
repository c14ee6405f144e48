import MiniSearch from "minisearch";
import { INDEX_OPTIONS } from "../search/terms.js";
import { INDEX, isExternal, outputPath, resolveLink } from "./paths.js";

/** The first match multiplies a page's score, so that a guide precedes the reference on its subject. 0 omits the page. */
const WEIGHTS = [
  [/^docs\/(adr\/|README)/, 0],
  [/^CHANGELOG/, 0.4],
  [/^(docs\/contributing|CONTRIBUTING|examples)/, 0.55],
  [/^docs\/reference\/(api|cli|spike-compatibility)\./, 0.55],
  [/^docs\/reference/, 0.65],
  [/^(docs\/guarantees|README)/, 0.8],
  [/./, 1],
];

/** For the pages of the index's first chapter, the main route. */
const ROUTE_WEIGHT = 1.2;

const weightOf = (path) => (path.endsWith(".md") ? WEIGHTS.find(([pattern]) => pattern.test(path))[1] : 0);

/** The input of `createSearch`. It indexes each page twice: as a whole, and section by section. */
export function buildSearchIndex(manual) {
  const labels = collectLinkLabels(manual.pages);
  const labelsOf = (path, anchor) => [...(labels.get(`${path}#${anchor}`) ?? [])].join("\n");
  const pageIndex = new MiniSearch(INDEX_OPTIONS);
  const sectionIndex = new MiniSearch(INDEX_OPTIONS);
  const [mainRoute] = manual.navigation;
  const pages = [];
  const sections = [];

  for (const page of [...manual.pages.values()].filter(({ path }) => weightOf(path) > 0)) {
    const { path, title } = page;
    const chapter = manual.navigation.find(({ paths }) => paths.includes(path));
    const entry = chapter?.groups.flatMap(({ entries }) => entries).find((candidate) => candidate.path === path);
    const summary = `${entry?.description ?? ""}\n${labelsOf(path, "")}`;
    const all = (field) => page.sections.map((section) => section[field]).join("\n");
    pageIndex.add({
      id: pages.length,
      heading: `${title}\n${entry?.label ?? ""}`,
      summary: `${summary}\n${all("heading")}`,
      text: all("text"),
    });
    for (const { level, anchor, heading, text, code } of page.sections) {
      sectionIndex.add({
        id: sections.length,
        heading,
        summary: level === 1 ? summary : labelsOf(path, anchor),
        text,
        code,
      });
      sections.push({ page: pages.length, anchor: level === 1 ? "" : anchor, heading, text: text || code });
    }
    const weight = weightOf(path) * (chapter === mainRoute ? ROUTE_WEIGHT : 1);
    pages.push({ url: outputPath(path), title, chapter: chapter?.title ?? "", weight });
  }
  return { pages, sections, pageIndex, sectionIndex };
}

/** The text of a link often describes its target in other words than the target uses. */
function collectLinkLabels(pages) {
  const labels = new Map();
  for (const page of [...pages.values()].filter(({ path }) => path === INDEX || weightOf(path) > 0)) {
    for (const { href, label } of page.links.filter(({ href }) => !isExternal(href))) {
      const { path, anchor } = resolveLink(page.path, href);
      const target = `${path}#${anchor}`;
      labels.set(target, (labels.get(target) ?? new Set()).add(label.toLowerCase()));
    }
  }
  return labels;
}
