import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { build } from "esbuild";
import { buildSearchIndex } from "./search-index.js";

/** Writes all files of the site that are not pages. */
export async function writeAssets(root, manual, output) {
  // From a file: URL, browsers load neither modules nor JSON. The code and the index are therefore classic scripts.
  const { metafile } = await build({
    entryPoints: ["src/theme/manual.js", "src/theme/manual.css"],
    outdir: join(output, "assets"),
    bundle: true,
    minify: true,
    metafile: true,
  });
  const index = JSON.stringify(buildSearchIndex(manual));
  writeFileSync(join(output, "assets/search-index.js"), `window.searchIndex = ${JSON.stringify(index)};\n`);
  writeFileSync(join(output, "THIRD-PARTY-NOTICES.txt"), formatNotices(Object.keys(metafile.inputs)));
  for (const path of ["LICENSE", ...manual.images]) cpSync(join(root, path), join(output, path));
}

function formatNotices(bundled) {
  const directories = new Set(bundled.flatMap((file) => file.match(/.*node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
  const notices = [...directories].sort().map((directory) => {
    const { name, version, license } = JSON.parse(readFileSync(join(directory, "package.json"), "utf8"));
    const file = readdirSync(directory).find((entry) => /^licen[cs]e/i.test(entry));
    if (!file) throw new Error(`${name} has no license file, so the site cannot include it`);
    return `${name} ${version} (${license})\n\n${readFileSync(join(directory, file), "utf8")}`;
  });
  return ["assets/manual.js includes the following software.\n", ...notices].join(`\n${"-".repeat(80)}\n`);
}
