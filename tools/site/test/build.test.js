import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { test } from "node:test";
import { readManual } from "../src/build/manual.js";

const VALID = {
  "README.md": "# Project",
  "CHANGELOG.md": "# Changelog",
  "docs/README.md": "# Index\n## Guides\n### Basics\n| Page | Contents |\n|---|---|\n| [A](a.md) | First |",
  "docs/a.md": "# A",
};

function read(changes) {
  const root = mkdtempSync(join(tmpdir(), "spike-site-"));
  try {
    for (const [path, content] of Object.entries({ ...VALID, ...changes })) {
      mkdirSync(dirname(join(root, path)), { recursive: true });
      writeFileSync(join(root, path), content);
    }
    return readManual(root);
  } finally {
    rmSync(root, { recursive: true });
  }
}

test("anchors are those of GitHub", () => {
  const page = "# A\n## `--cas`, .env & more\n## A\n[1](#--cas-env--more) [2](a.md#a-1)";
  assert.deepEqual(read({ "docs/a.md": page }).problems, []);
});

test("linked directories are included without build output", () => {
  const { pages } = read({ "docs/a.md": "# A\n[Demo](../demo/)", "demo/run.sh": "", "demo/target/out": "" });
  assert.deepEqual(
    [...pages.keys()].filter((path) => path.startsWith("demo")),
    ["demo", "demo/run.sh"],
  );
});

for (const [fault, changes, message] of [
  ["missing file", { "docs/a.md": "[B](b.md)" }, /docs\/a.md: broken link b.md/],
  ["missing anchor", { "docs/a.md": "[B](../README.md#b)" }, /no such heading/],
  ["unlisted page", { "docs/a.md": "[B](b.md)", "docs/b.md": "# B" }, /docs\/b.md: not in the navigation/],
  ["unlisted ADR", { "docs/adr/0001-b.md": "# B" }, /table in docs\/adr\/README.md/],
  ["outside image", { "docs/a.md": "![B](https://example.org/b.png)" }, /not an image in the repository/],
  ["HTML image", { "docs/a.md": '<img src="b.png">' }, /use a Markdown link or image/],
]) {
  test(`${fault} is reported`, () => assert.match(read(changes).problems.join(), message));
}
