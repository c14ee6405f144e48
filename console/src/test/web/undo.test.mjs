import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";

const source = execFileSync("target/webjars/esbuild", ["src/main/web/lib/undo.ts", "--bundle", "--format=esm"]);
const { undelete } = await import(`data:text/javascript;base64,${source.toString("base64")}`);

test("a version that was destroyed after the preview does not count as restored", async (context) => {
  context.mock.method(globalThis, "fetch", async () => new Response('{"currentVersion":1}'));

  assert.equal(await undelete([{ path: "intact", current: 0, undelete: [1] }]), 1);
  assert.equal(await undelete([{ path: "destroyed", current: 0, undelete: [1, 2] }]), 0);
});
