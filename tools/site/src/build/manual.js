import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { readNavigation } from "./navigation.js";
import { readPage } from "./page.js";
import { INDEX, isExternal, isImage, resolveLink } from "./paths.js";

const ADR_INDEX = "docs/adr/README.md";

/** Reads the index and all that its links lead to. `problems` has a message for each fault. */
export function readManual(root) {
  const pages = new Map([INDEX, "README.md", "CHANGELOG.md"].map((path) => [path, readPage(root, path)]));
  const images = new Set();
  const problems = [];

  // The iteration includes the pages that it adds.
  for (const page of pages.values()) {
    const report = (problem) => problems.push(`${page.path}: ${problem}`);
    for (const src of page.images.filter((src) => isExternal(src) || !isImage(src))) {
      report(`${src} is not an image in the repository; add the file to docs/images`);
    }
    for (const html of page.html.filter((html) => /\b(src|srcset|href)\s*=|<(script|style)/i.test(html))) {
      report(`cannot check ${html.trim()}; use a Markdown link or image`);
    }
    for (const href of [...page.links.map((link) => link.href), ...page.images].filter((href) => !isExternal(href))) {
      const { path, anchor } = resolveLink(page.path, href);
      if (path.startsWith("..") || !existsSync(join(root, path))) {
        report(`broken link ${href}: the repository has no ${path}`);
      } else if (isImage(path)) {
        images.add(path);
      } else {
        if (!pages.has(path)) pages.set(path, readPage(root, path));
        if (anchor && !pages.get(path).sections.some((section) => section.anchor === anchor)) {
          report(`broken link ${href}: ${path} has no such heading`);
        }
      }
    }
  }

  const navigation = readNavigation(pages.get(INDEX));
  return { pages, images, navigation, problems: [...problems, ...findUnlisted(root, pages, navigation)] };
}

function findUnlisted(root, pages, navigation) {
  const isAdr = (path) => /^docs\/adr\/\d/.test(path);
  const adrs = (pages.get(ADR_INDEX)?.links ?? []).map(({ href }) => resolveLink(ADR_INDEX, href).path).filter(isAdr);
  const listed = new Set([INDEX, ...navigation.flatMap(({ paths }) => paths), ...adrs]);
  return readdirSync(join(root, "docs"), { recursive: true })
    .map((name) => `docs/${name}`)
    .filter((path) => path.endsWith(".md") && !listed.has(path))
    .map((path) => `${path}: not in the navigation; add a row to a table in ${isAdr(path) ? ADR_INDEX : INDEX}`);
}
