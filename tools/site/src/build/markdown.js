import Slugger from "github-slugger";
import MarkdownIt from "markdown-it";
import Prism from "prismjs";
import loadLanguages from "prismjs/components/index.js";
import { isExternal, outputPath, relativeUrl, resolveLink } from "./paths.js";

loadLanguages(["bash", "go", "hcl", "ini", "java", "json", "properties", "python", "sql", "yaml"]);

/** Renders GitHub's Markdown, with GitHub's anchors. The environment must have the page's `path`. */
export const markdown = new MarkdownIt({ html: true, highlight });

function highlight(code, language) {
  if (language === "console") {
    return markdown.utils
      .escapeHtml(code)
      .replace(/^\$ ((?:.*\\\n)*.*)/gm, '<span class="prompt">$$ </span><span class="command">$1</span>');
  }
  return Prism.languages[language] ? Prism.highlight(code, Prism.languages[language], language) : "";
}

export const plainText = (tokens) =>
  tokens.map(({ type, content }) => (type.endsWith("break") ? " " : type === "html_inline" ? "" : content)).join("");

markdown.core.ruler.push("anchors", ({ tokens }) => {
  const slugger = new Slugger();
  tokens.forEach((token, i) => {
    if (token.type === "heading_open") token.attrSet("id", slugger.slug(plainText(tokens[i + 1].children)));
  });
});

function rewrite(token, attribute, from) {
  const href = token.attrGet(attribute);
  if (isExternal(href)) return;
  const { path, anchor } = resolveLink(from, href);
  token.attrSet(attribute, relativeUrl(from, outputPath(path)) + (anchor && `#${anchor}`));
}

const { rules } = markdown.renderer;
const renderImage = rules.image;
rules.image = (tokens, i, options, env, renderer) => {
  rewrite(tokens[i], "src", env.path);
  return renderImage(tokens, i, options, env, renderer);
};
rules.link_open = (tokens, i, options, env, renderer) => {
  rewrite(tokens[i], "href", env.path);
  return renderer.renderToken(tokens, i, options);
};
rules.heading_close = (tokens, i) =>
  `<a class="anchor" href="#${tokens[i - 2].attrGet("id")}" aria-label="Link to this section"></a></${tokens[i].tag}>\n`;
