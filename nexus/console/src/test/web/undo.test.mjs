import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";

const source = execFileSync("target/webjars/esbuild", ["src/main/web/lib/undo.ts", "--bundle", "--format=esm"]);
const { keepUnchanged, undelete } = await import(`data:text/javascript;base64,${source.toString("base64")}`);

test("a version that was destroyed after the preview does not count as restored", async (context) => {
  const responses = [Response.json({ currentVersion: 1 }), Response.json({ err: "entity_not_found" }, { status: 404 })];
  context.mock.method(globalThis, "fetch", async () => responses.shift());

  assert.equal(await undelete([{ path: "intact", current: 0, undelete: [1] }]), 1);
  assert.equal(await undelete([{ path: "destroyed", current: 0, undelete: [1, 2] }]), 0);
});

test("a secret that was deleted again after the preview stays deleted", async (context) => {
  /** @type {(path: string, before: string) => object} */
  const step = (path, before) => ({ path, before, deletion: before, status: "ready" });
  const plan = { steps: [step("a", "1.5"), step("b", "1.9")], unchecked: [] };
  context.mock.method(globalThis, "fetch", async () => Response.json(plan));

  assert.deepEqual(await keepUnchanged("", [step("a", "1.5"), step("b", "1.6")]), [step("a", "1.5")]);
});
