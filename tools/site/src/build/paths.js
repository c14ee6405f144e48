// A "path" is relative to the repository's root. All URLs are relative, so that the site works from any directory.
import { posix } from "node:path";

export const INDEX = "docs/README.md";

export const isExternal = (href) => /^([a-z][a-z\d+.-]*:|\/\/)/i.test(href);

export const isImage = (path) => /\.(png|svg|jpe?g|gif|webp)$/.test(path);

export function resolveLink(from, href) {
  const [file, anchor = ""] = href.split("#").map(decodeURIComponent);
  const base = file.startsWith("/") ? "." : posix.dirname(from);
  return { path: file ? posix.join(base, file).replace(/\/$/, "") : from, anchor };
}

export function outputPath(path) {
  if (path === INDEX) return "index.html";
  // Web servers often hide names that start with a dot.
  return isImage(path) ? path : `${path.replace(/\.md$/, "").replace(/(^|\/)\./g, "$1dot-")}.html`;
}

export const relativeUrl = (from, output) => encodeURI(posix.relative(posix.dirname(outputPath(from)), output));
