// Drives the cluster that ConsoleIT has started, and Chromium.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import axe from "axe-core";
import { chromium } from "playwright-core";

/** @typedef {import("playwright-core").Page} Page */

/** @param {string} name */
export function variable(name) {
  return process.env[name] ?? assert.fail(`${name} is not set; run this test through ConsoleIT`);
}

const LAUNCHER = variable("CONSOLE_TEST_LAUNCHER");

/** @param {string[]} args */
export function spike(...args) {
  return execFileSync(LAUNCHER, args, { encoding: "utf8", stdio: "pipe" });
}

/** @param {string} id @param {string[]} args */
export function spikeAs(id, ...args) {
  return spike("dev", "as", "--data-dir", variable("CONSOLE_TEST_DATA"), id, "--", LAUNCHER, ...args);
}

/** Writes through the Vault API, which accepts any path. @param {string} path @param {string} data */
export async function put(path, data) {
  const url = `${variable("VAULT_ADDR")}/v1/secret/data/${path.split("/").map(encodeURIComponent).join("/")}`;
  const headers = { "X-Vault-Token": variable("VAULT_TOKEN") };
  const response = await fetch(url, { method: "POST", headers, body: `{"data":${data}}` });
  assert.equal(response.status, 200, await response.text());
}

/** On a busy machine, the command's first request can exceed the short timeout that the tests of an outage need. */
export async function startProxy() {
  for (let attempt = 0; attempt < 3; attempt++) {
    const child = spawn(LAUNCHER, ["ui", "--no-browser", "--timeout", "4s"], { stdio: ["ignore", "pipe", "inherit"] });
    for await (const link of createInterface(child.stdout)) return { link, stop: () => child.kill() };
  }
  return assert.fail("'spike ui' ended without printing a link");
}

export function launchBrowser() {
  return chromium.launch({
    executablePath: execFileSync("sh", ["-c", "command -v chromium"], { encoding: "utf8" }).trim(),
    args: [
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
      "--disable-quic",
      // On a machine without a GPU, Chromium would emulate one, which is much slower than drawing directly.
      "--disable-gpu",
      "--disable-software-rasterizer",
    ],
  });
}

/**
 * Opens a tab that reaches only loopback. `problems` collects what must never happen in the console.
 *
 * @param {import("playwright-core").Browser} browser
 * @param {string} url
 * @param {"light" | "dark"} colorScheme
 */
export async function openTab(browser, url, colorScheme) {
  const { origin } = new URL(url);
  const viewport = { width: 1360, height: 860 };
  const context = await browser.newContext({ viewport, colorScheme, ignoreHTTPSErrors: true });
  context.setDefaultTimeout(60_000);
  await context.route(
    ({ hostname }) => hostname !== "127.0.0.1" && hostname !== "localhost",
    (route) => route.abort(),
  );
  const page = await context.newPage();
  /** @type {string[]} */
  const problems = [];
  /** @type {string[]} */
  const requests = [];
  page.on("pageerror", (error) => problems.push(`error: ${error.message}`));
  /** The confirmations that the console has requested, and whether to give the next ones. */
  const leaving = { questions: /** @type {string[]} */ ([]), isConfirmed: true };
  page.on("dialog", (dialog) => {
    if (dialog.type() === "alert") problems.push(`injected script: ${dialog.message()}`);
    else leaving.questions.push(dialog.message());
    return leaving.isConfirmed ? dialog.accept() : dialog.dismiss();
  });
  page.on("console", (message) => /Security Policy|Trusted/.test(message.text()) && problems.push(message.text()));
  page.on("request", (request) => {
    if (request.isNavigationRequest() || !page.url().startsWith(origin)) return;
    requests.push(new URL(request.url()).pathname);
    if (!request.url().startsWith(origin)) problems.push(`outside request: ${request.url()}`);
  });
  await page.goto(url);
  return { page, problems, requests, leaving };
}

/** @param {Page} page */
export async function settled(page) {
  await page.waitForFunction(() => document.querySelector("h1") && !document.querySelector("[aria-busy=true]"));
}

/**
 * Checks the page with axe-core, and saves a screenshot.
 *
 * @param {Page} page
 * @param {string} name
 */
export async function inspect(page, name) {
  await settled(page);
  await page.screenshot({ path: `${variable("CONSOLE_TEST_SCREENSHOTS")}/${name}.png`, fullPage: true });
  if (!(await page.evaluate("'axe' in window"))) await page.evaluate(axe.source);
  /** @type {axe.Result[]} */
  const violations = await page.evaluate("axe.run({ preload: false }).then((result) => result.violations)");
  const found = violations.map(({ id, impact, nodes }) => `${impact} ${id}: ${nodes[0]?.html}`);
  assert.deepEqual(found, [], `accessibility of ${name}`);
  assert.equal(await page.locator("main img, main script").count(), 0, "a name became markup");
}

/** @param {Page} page @param {string} name */
export function panel(page, name) {
  return page.getByRole("region", { name, exact: true });
}

/** @param {Page | import("playwright-core").Locator} within @param {string} name */
export function button(within, name) {
  return within.getByRole("button", { name, exact: true });
}

/** @param {Page | import("playwright-core").Locator} within @param {string} name */
export function link(within, name) {
  return within.getByRole("link", { name, exact: true }).first();
}

/** @param {Page} page @param {string} label @param {string} value */
export function awaitTile(page, label, value) {
  return page.locator(".tile", { hasText: label }).getByText(value, { exact: true }).waitFor();
}

/** @param {string} target @param {object} request */
export async function call(target, request, token = variable("VAULT_TOKEN")) {
  const headers = { Authorization: `Bearer ${token}` };
  const response = await fetch(`${variable("VAULT_ADDR")}/v1/${target}`, {
    method: "POST",
    headers,
    body: JSON.stringify(request),
  });
  assert.equal(response.status, 200, `${target}: ${response.headers.get("X-Spike-Message")}`);
  return response.text();
}

/** @param {Page} page @param {string} route */
export async function visit(page, route) {
  await page.goto(new URL(`#/${route}`, page.url()).href);
}

/** @param {Page} page @param {string} opener @param {string} submit */
export async function confirm(page, opener, submit) {
  await button(page, opener).click();
  await button(page.getByRole("dialog"), submit).click();
}

/** @param {Page} page @param {string | RegExp} name */
export function awaitRow(page, name) {
  return page.getByRole("row", { name }).first().waitFor();
}
