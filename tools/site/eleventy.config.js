import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { writeAssets } from "./src/build/assets.js";
import { readManual } from "./src/build/manual.js";
import { markdown } from "./src/build/markdown.js";
import { outputPath, relativeUrl } from "./src/build/paths.js";

export default function (eleventy) {
  const root = resolve("../..");
  const manual = readManual(root);
  if (manual.problems.length > 0) {
    // Eleventy would report an exception as a fault in this file.
    console.error(manual.problems.join("\n"));
    process.exit(1);
  }

  eleventy.setLibrary("md", markdown);
  eleventy.addGlobalData("version", readFileSync(join(root, "pom.xml"), "utf8").match(/^ {2}<version>(.*)</m)[1]);
  eleventy.addNunjucksGlobal("navigation", manual.navigation);
  eleventy.addNunjucksGlobal("link", relativeUrl);
  for (const { path, source, title, sections } of manual.pages.values()) {
    const permalink = outputPath(path);
    const outline = sections.filter(({ level }) => level === 2 || level === 3);
    eleventy.addTemplate(`pages/${permalink}.md`, source, { layout: "page.njk", permalink, path, title, outline });
  }
  eleventy.on("eleventy.after", ({ directories }) => writeAssets(root, manual, directories.output));

  return { dir: { input: "src", includes: "theme", output: "target/manual" }, markdownTemplateEngine: false };
}
