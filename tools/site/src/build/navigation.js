import { isExternal, outputPath, resolveLink } from "./paths.js";

/** The index's `##` chapters, their `###` groups, and the pages in the first column of their tables. */
export function readNavigation(index) {
  const chapters = [];
  for (const section of index.sections) {
    if (section.level === 2) chapters.push({ title: section.heading, groups: [], paths: [] });
    const entries = index.links
      .filter((link) => link.section === section && link.nextCell !== undefined && !isExternal(link.href))
      .map(({ href, label, nextCell }) => {
        const { path } = resolveLink(index.path, href);
        return { path, url: outputPath(path), label, description: nextCell };
      });
    const chapter = chapters.at(-1);
    if (chapter && entries.length > 0) {
      chapter.groups.push({ title: section.level > 2 ? section.heading : "", entries });
      chapter.paths.push(...entries.map(({ path }) => path));
    }
  }
  return chapters.filter(({ groups }) => groups.length > 0);
}
