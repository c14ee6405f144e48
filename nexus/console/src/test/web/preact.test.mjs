import assert from "node:assert/strict";
import { test } from "node:test";

test("the bundled Preact does not render JSON as an element (CVE-2026-22028)", async () => {
  const { h, render } = await import(new URL("../../../target/webjars/preact/dist/preact.mjs", import.meta.url).href);
  Object.assign(globalThis, { document: {} });
  let renders = 0;
  const Counted = () => void renders++;

  render(h(Counted), {});
  // An element's constructor is undefined. The closest that JSON has is null.
  render({ ...h(Counted), constructor: null }, {});

  assert.equal(renders, 1);
});
