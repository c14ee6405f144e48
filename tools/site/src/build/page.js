import { readdirSync, readFileSync, statSync } from "node:fs";
import { basename, extname, join } from "node:path";
import { markdown, plainText } from "./markdown.js";

const UNTRACKED = /^(\.|(target|node_modules|__pycache__)$)|\.(log|class|iml)$/;

/** Reads a Markdown file, or presents another file or a directory as a page. */
export function readPage(root, path) {
  const source = readAsMarkdown(join(root, path), path);
  const page = { path, source, sections: [], links: [], images: [], html: [] };
  let section = { text: "", code: "" };
  const tokens = markdown.parse(source, {});
  tokens.forEach((token, i) => {
    if (token.type === "fence") section.code += token.content;
    if (token.type === "html_block") page.html.push(token.content);
    if (token.type !== "inline") return;

    const parent = tokens[i - 1];
    const text = plainText(token.children);
    if (parent.type === "heading_open") {
      section = { level: Number(parent.tag[1]), anchor: parent.attrGet("id"), heading: text, text: "", code: "" };
      page.sections.push(section);
    } else if (parent.type !== "th_open") {
      section.text += text + (tokens[i + 2]?.type === "td_open" ? ": " : "\n");
    }
    const startsRow = tokens[i - 2]?.type === "tr_open";
    const nextCell = startsRow ? plainText(tokens[i + 3].children ?? []) : undefined;
    readInline(token.children, page, { section, nextCell });
  });
  return { ...page, title: page.sections[0]?.heading ?? path };
}

function readInline(tokens, page, context) {
  tokens.forEach((token, i) => {
    if (token.type === "image") page.images.push(token.attrGet("src"));
    if (token.type === "html_inline") page.html.push(token.content);
    if (token.type === "link_open") {
      const end = tokens.findIndex(({ type }, j) => j > i && type === "link_close");
      page.links.push({ href: token.attrGet("href"), label: plainText(tokens.slice(i, end)), ...context });
    }
  });
}

function readAsMarkdown(file, path) {
  const title = `# \`${path}\`\n\n`;
  if (statSync(file).isDirectory()) {
    const names = readdirSync(file)
      .filter((name) => !UNTRACKED.test(name))
      .sort();
    return title + names.map((name) => `- [\`${name}\`](<${basename(path)}/${name}>)\n`).join("");
  }
  const content = readFileSync(file, "utf8").replace(/^\uFEFF/, "");
  if (path.endsWith(".md")) return content;
  if (content.includes("\0")) return `${title}This binary file is only in the source repository.\n`;
  const fence = "`".repeat(10);
  return `${title}${fence}${extname(path).slice(1)}\n${content.trimEnd()}\n${fence}\n`;
}
