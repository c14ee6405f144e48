// Opens the built site from the disk, as the reader of a release does.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, before, test } from "node:test";
import { chromium } from "playwright-core";

const SITE = new URL("../target/manual/", import.meta.url).href;

/** Each question, and the pages of which one must be the first or second result. */
const QUESTIONS = {
  "how do I give a team access": /guides\/(access|people)/,
  "someone left the company": /guides\/(incidents|people)/,
  "a secret has leaked, what do I do?": /guides\/incidents/,
  "how do I rotate a database password": /guides\/rotation/,
  "I deleted a secret by accident": /guides\/undo/,
  "how do I back up and restore": /operations\/backups/,
  "how do I install it": /getting-started\/install/,
  "the cluster is down": /operations\/emergency/,
  "give a contractor access for a week": /guides\/access/,
  "deliver a certificate to nginx": /getting-started\/applications/,
  "how do I upgrade to a new version": /operations\/upgrade/,
  "how do I migrate from Vault": /operations\/import-from-vault/,
  "how does my Python app read a secret": /getting-started\/applications/,
  "how do I set up prodution": /getting-started\/production/,
};

const faults = [];
let browser;
let page;

before(async () => {
  browser = await chromium.launch({
    executablePath: execFileSync("sh", ["-c", "command -v chromium"], { encoding: "utf8" }).trim(),
    args: [
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
      "--disable-quic",
      "--disable-gpu",
    ],
  });
  page = await browser.newPage({ offline: true });
  page.setDefaultTimeout(120_000);
  page.on("request", (request) => request.url().startsWith(SITE) || faults.push(request.url()));
  page.on("console", (message) => message.type() === "error" && faults.push(message.text()));
  page.on("pageerror", (error) => browser.close({ reason: error.stack }));
  await page.goto(`${SITE}README.html`);
});

after(() => browser?.close());

async function resultsFor(query) {
  await page.locator("[role=status]", { hasText: `“${query}”` }).waitFor();
  return page.locator(".results h2 a").evaluateAll((links) => links.map((link) => link.href));
}

async function search(query) {
  await page.fill("[type=search]", query);
  return resultsFor(query);
}

for (const [question, expected] of Object.entries(QUESTIONS)) {
  test(`search: ${question}`, async () => {
    const results = await search(question);
    assert.match(results.slice(0, 2).join(" "), expected);
    assert.doesNotMatch(results[0], /docs\/reference/);
  });
}

test("the navigation opens with a short main route", async () => {
  assert.equal(await page.textContent("nav.pages details[open] summary"), "Main route");
  assert.ok((await page.locator("nav.pages details[open] a").count()) <= 22);
});

test("search omits ADRs", async () => {
  assert.doesNotMatch((await search("ADR alternatives considered")).join(), /docs\/adr/);
});

test("result opens, and Back returns to the results", async () => {
  const results = await search("add a node");
  await page.click(".results h2 a");
  await page.waitForURL(results[0]);
  assert.ok(await page.isVisible("nav [aria-current]"));
  await page.goBack();
  assert.deepEqual(await resultsFor("add a node"), results);
});

test("no request fails or leaves the site", () => assert.deepEqual(faults, []));
