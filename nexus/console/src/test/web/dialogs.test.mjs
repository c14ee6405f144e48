// Runs forms through one list of conditions, on the console that Nexus serves. CONSOLE_TEST_ALL_DIALOGS selects all forms.
import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import { CASES, COLLEAGUE, changePassword, control, logIn, TENANT } from "./dialog-cases.mjs";
import {
  button,
  call,
  inspect,
  launchBrowser,
  link,
  openTab,
  put,
  settled,
  spike,
  startProxy,
  variable,
  visit,
} from "./harness.mjs";
import { JWKS, signJwt } from "./jwt.mjs";

/**
 * @typedef {import("playwright-core").Page} Page
 * @typedef {import("./dialog-cases.mjs").Case} Case
 * @typedef {Awaited<ReturnType<typeof openTab>>} Tab
 * @typedef {Awaited<ReturnType<typeof open>>} Opened
 */

const IS_COMPLETE = Boolean(process.env.CONSOLE_TEST_ALL_DIALOGS);
const ROLES = ["superuser", "pilot", "auditor", "owner", "editor", "reader"];
const UNKNOWN = "It is unknown whether the change was made";

/** @type {import("playwright-core").Browser} */
let browser;
/** @type {Map<string, Tab>} */
const tabs = new Map();
let fixtures = 0;

/** @param {string} role */
async function tokenOf(role) {
  if (role === "superuser") return variable("VAULT_TOKEN");
  if (role !== "pilot" && role !== "auditor") return logIn(role);
  const jwt = await signJwt({ iss: "https://leads.example.org", sub: role });
  return String(JSON.parse(await call("acl/login", { tenant: TENANT, issuer: "leads", role, jwt })).token);
}

/** @param {string} role */
async function tabOf(role) {
  const known = tabs.get(role);
  if (known) return known;
  const tab = await openTab(browser, `${variable("VAULT_ADDR")}/ui/`, "light");
  await tab.page.setViewportSize({ width: 1280, height: 800 });
  await tab.page.evaluate((token) => sessionStorage.setItem("spike.token", token), await tokenOf(role));
  await tab.page.reload();
  tabs.set(role, tab);
  return tab;
}

async function createFixture() {
  const name = `f${++fixtures}x`;
  const at = { name, folder: `tenants/${TENANT}/${name}/`, path: `tenants/${TENANT}/${name}/app` };
  const password = crypto.randomUUID();
  for (const debug of [false, true]) await put(at.path, JSON.stringify({ debug, password }));
  return at;
}

/** Leaves the previous test's page first. @param {Page} page @param {string} route */
async function load(page, route) {
  await visit(page, "none");
  await page.getByText("There is no such page").waitFor();
  await visit(page, route);
  await page.getByText("There is no such page").waitFor({ state: "detached" });
  await settled(page);
}

/** @param {string} name */
function caseOf(name) {
  return CASES.find((each) => each.name === name) ?? assert.fail(name);
}

/** Opens the form and fills it in. If it is not `expected`, goes only as far as the page allows. @param {Case} each */
async function open(
  each,
  role = each.roles[0] ?? "",
  expected = true,
  given = /** @type {Tab | undefined} */ (undefined),
) {
  const tab = given ?? (await tabOf(role));
  const { page } = tab;
  const at = await createFixture();
  await load(page, (await each.prepare?.(at)) ?? `secret?path=${at.path}`);
  const form = page.locator("form:has(.form-actions)");
  const submit = form.locator("[type=submit]").and(button(page, each.submit));
  const opened = { ...tab, ...each, at, form, submit, isOffered: false };
  for (const opener of Array.isArray(each.openers) ? each.openers : each.openers(at)) {
    if (!expected) await page.waitForTimeout(300); // Nothing signals that a button will not appear.
    if (!expected && (await control(page, opener).count()) === 0) return opened;
    await control(page, opener).last().click();
  }
  await each.fill?.(page, at);
  await form.waitFor();
  await settled(page);
  return { ...opened, isOffered: expected || (await submit.count()) > 0 };
}

/** @param {Opened} opened */
function inputOf({ form }) {
  return form
    .locator("input:not([type=checkbox]), textarea")
    .evaluateAll((fields) => fields.map((field) => /** @type {HTMLInputElement} */ (field).value));
}

/** @param {import("playwright-core").Locator} locator */
async function assertOnScreen(locator) {
  await locator.waitFor();
  const box = await locator.boundingBox();
  assert.ok(box && box.y >= 0 && box.y + box.height <= (locator.page().viewportSize()?.height ?? 0), "off the screen");
}

/** Submits, and waits for a success. @param {Opened} opened */
async function finish({ page, submit, write, at, afterWrite, isApplied }) {
  const written = afterWrite && page.waitForResponse(write);
  await submit.click();
  if (await written) await afterWrite?.(at);
  await page.locator(".failure").waitFor({ state: "detached" });
  await submit.or(page.getByText("Working…")).last().waitFor({ state: "detached" });
  assert.deepEqual(await page.locator(".failure").allInnerTexts(), []);
  assert.ok(await isApplied(at), "not applied exactly once");
}

/** Lets the next write take effect, but drops its response. @param {Opened} opened */
async function loseResponse({ page, write, submit, form, isBatch }) {
  await page.route(write, (route) => route.fetch().then(() => route.abort()), { times: 1 });
  await submit.click();
  await assertOnScreen(isBatch ? page.getByText("Outcome unknown") : form.getByText(UNKNOWN));
}

/** @type {Record<string, (opened: Opened) => Promise<void>>} */
const CONDITIONS = {
  async "Cancel changes nothing, and Escape and leaving need a confirmation"({
    page,
    form,
    leaving,
    fill,
    at,
    isApplied,
  }) {
    if (fill) {
      leaving.isConfirmed = false;
      const url = page.url();
      const dismiss = (await page.getByRole("dialog").count()) > 0 ? [() => page.keyboard.press("Escape")] : [];
      for (const leave of [...dismiss, () => page.evaluate(() => history.back())]) {
        await Promise.all([page.waitForEvent("dialog"), leave()]);
      }
      await page.waitForFunction((url) => location.href === url, url);
    }
    await button(form, "Cancel").click();
    await form.waitFor({ state: "detached" });
    assert.equal(await isApplied(at), false);
  },

  async "a slow request shows progress, and cannot be hidden"(opened) {
    const { page, form, write } = opened;
    let release = () => {};
    const released = new Promise((resolve) => {
      release = () => resolve(undefined);
    });
    await page.route(write, (route) => released.then(() => route.fallback()));
    const check = async () => {
      await form.getByRole("progressbar").waitFor();
      for (let presses = 0; presses < 3; presses++) await page.keyboard.press("Escape");
      await form.getByRole("progressbar").waitFor();
      assert.ok(await form.locator(".form-actions button").first().isDisabled());
    };
    await Promise.all([finish(opened), check().finally(release)]);
  },

  async "a failed request keeps the input"(opened) {
    const { page, form, write, submit, name, at, isApplied } = opened;
    const input = await inputOf(opened);
    const headers = { "X-Spike-Reason": "overloaded", "X-Spike-Message": "the node is at capacity" };
    // Reads fail as well afterwards, as in an outage.
    let isDown = false;
    await page.route(/\/v1\//, (route) => {
      isDown ||= write.test(route.request().url());
      return isDown ? route.fulfill({ status: 503, headers, json: { err: "state_not_ready" } }) : route.fallback();
    });
    await submit.click();
    if (opened.isBatch) return assertOnScreen(page.getByText(/^Not rotated.*at capacity/));
    await assertOnScreen(form.locator(".failure", { hasText: "at capacity" }));
    assert.deepEqual(await inputOf(opened), input);
    assert.equal(await isApplied(at), false);
    for (const width of [390, 1280]) {
      await page.setViewportSize({ width, height: 800 });
      await form.locator(".failure").scrollIntoViewIfNeeded();
      await inspect(page, `dialog-${name}-${width}`);
      assert.ok(await form.evaluate((element) => element.scrollWidth <= element.clientWidth), "too wide");
    }
    await page.unrouteAll();
    await finish(opened);
  },

  async "a lost response is reported, and a retry blames nobody"(opened) {
    const { page, form, submit, name, at, isApplied } = opened;
    await loseResponse(opened);
    if (opened.isBatch) return assert.ok(await isApplied(at));
    // These show the new state instead of repeating the write.
    const shown = { undo: /Already restored/, promote: /destination 3/, rule: /your earlier attempt/ }[name];
    if (!shown) return finish(opened);
    if (name === "rule") await submit.click();
    await form.getByText(shown).first().waitFor();
    assert.ok(await isApplied(at));
    await settled(page);
  },

  async "a second editor's change is not replaced unnoticed"(opened) {
    const { form, submit, collide, conflict, at } = opened;
    const input = await inputOf(opened);
    await collide?.(at);
    const state = async () => {
      const { versions, attributes, deleteVersionAfter, rotation } = JSON.parse(
        await call("secrets/details", { path: at.path }),
      );
      return JSON.stringify([versions, attributes, deleteVersionAfter, rotation?.rule]);
    };
    const before = await state();
    await submit.click();
    await form.getByText(conflict ?? `${COLLEAGUE} wrote version 3`).waitFor();
    assert.deepEqual((await inputOf(opened)).slice(0, input.length), input);
    if (!conflict) {
      await inspect(opened.page, `conflict-${opened.name}`);
      await submit.click();
      await form.locator("input:invalid:focus").waitFor();
    }
    assert.equal(await state(), before);
    if (conflict) return;
    await form.locator("input:invalid").last().check();
    await finish({ ...opened, isApplied: async () => (await state()) !== before });
  },
};

before(async () => {
  await put(`tenants/${TENANT}/first`, "{}");
  /** @param {string} name @param {object[]} roles */
  const createIssuer = (name, roles) =>
    call("acl/issuers", {
      issuer: {
        tenant: TENANT,
        name,
        issuer: `https://${name === "sso" ? TENANT : name}.example.org`,
        audiences: ["spike"],
        keys: JWKS,
        roles,
      },
    });
  await createIssuer("sso", [{ name: "default", spiffeId: `/tenant/${TENANT}/people/{sub}` }]);
  const scope = `/spike/pilot/scope/tenants/${TENANT}`;
  await createIssuer("leads", [
    { name: "pilot", spiffeId: scope, boundClaims: { sub: ["pilot"] } },
    { name: "auditor", spiffeId: `${scope}/role/auditor`, boundClaims: { sub: ["auditor"] } },
  ]);
  for (const [name, level] of Object.entries({ owner: "owner", editor: "editor", reader: "reader", eli: "editor" })) {
    await call("acl/access", { subject: `tenants/${TENANT}/sso:${name}`, path: `tenants/${TENANT}/`, level });
  }
  browser = await launchBrowser();
});

afterEach(async () => {
  for (const { page, leaving } of tabs.values()) {
    leaving.isConfirmed = true;
    await page.unrouteAll({ behavior: "ignoreErrors" });
  }
});

after(async () => {
  await browser?.close();
  assert.deepEqual(
    [...tabs.values()].flatMap((tab) => tab.problems),
    [],
  );
});

for (const each of IS_COMPLETE ? CASES : [caseOf("change-key")]) {
  for (const [title, condition] of Object.entries(CONDITIONS)) {
    if (title.includes("second editor") && !each.collide) continue;
    test(`${each.name}: ${title}`, async () => condition(await open(each)));
  }
  for (const role of IS_COMPLETE ? ROLES.filter((role) => role !== each.roles[0]) : []) {
    const isExpected = each.roles.includes(role);
    test(`${each.name}: ${isExpected ? "works for" : "is not offered to"} the ${role}`, async () => {
      const opened = await open(each, role, isExpected);
      if (isExpected) await finish(opened);
      else assert.equal(opened.isOffered, false);
    });
  }
}

/** @param {{ path: string }} at */
async function stored({ path }) {
  return JSON.parse(await call("secrets/json/read", { path })).data;
}

test("an edit is merged with a colleague's, who can keep a key that both have changed", async () => {
  const opened = await open(caseOf("edit"));
  const { form, submit, at } = opened;
  await form.getByLabel("Value").first().fill("false");
  await changePassword(at);
  await call("secrets/write", { path: at.path, patch: true, values: { host: "db" } });
  await submit.click();
  await form.getByText(/eli wrote version 3 .* changed 'password'/).waitFor();
  await form.getByText(/Your own identity wrote version 4 .* added 'host'/).waitFor();
  await form.getByLabel("Keep theirs").check();
  await finish({ ...opened, isApplied: async () => true });
  assert.deepEqual(await stored(at), { debug: false, password: "by-eli", host: "db" });
});

test("Show notices a newer version, and a changed value keeps its type", async () => {
  const { page } = await tabOf("superuser");
  const at = await createFixture();
  await load(page, `secret?path=${at.path}`);
  await changePassword(at);
  await button(page, "Show password").click();
  await page.getByText("by-eli").waitFor();
  await assertOnScreen(page.getByText("this is version 3"));
  await inspect(page, "secret-newer");

  await button(page, "Change debug").click();
  await page.getByLabel("New value").fill("false");
  await button(page, "Save").click();
  await page.locator("input:invalid:focus").waitFor();
  await page.getByLabel("JSON boolean").check();
  await button(page, "Save").click();
  await page.getByText("Values of version 4").waitFor();
  assert.equal((await stored(at)).debug, false);

  await button(page, "Show debug").click();
  await page.getByText("JSON boolean").waitFor();
  await button(page, "Change debug").click();
  await page.getByLabel("New value").fill("true");
  await button(page, "Save").click();
  await assertOnScreen(page.getByText("Saved as version 5"));
  assert.equal((await stored(at)).debug, true);
});

test("Stop starts no further rotation", async () => {
  const { page } = await tabOf("superuser");
  const { folder } = await createFixture();
  const paths = [1, 2, 3, 4, 5, 6].map((number) => `${folder}db/${number}`);
  for (const path of paths) {
    await put(path, JSON.stringify({ password: crypto.randomUUID() }));
    await call("secrets/rotation", { path, rule: { keys: ["password"], userKey: "username", length: 32 } });
  }
  const { id } = JSON.parse(await call("audit/incidents", { subject: `${folder}db/`, tenant: TENANT }));
  await load(page, `incidents?id=${id}`);
  await button(page, "Rotate exposed secrets").click();
  await button(page, "Rotate").click();
  await page.getByText("0 of 6 done").waitFor();
  await inspect(page, "dialog-progress");
  await button(page, "Stop").click();
  await assertOnScreen(page.getByText("Stopped after 4 of 6"));
  await inspect(page, "dialog-stopped");
  const states = await Promise.all(paths.map((path) => call("secrets/metadata/read", { path })));
  assert.equal(states.filter((state) => state.includes('"requested":0')).length, 2);
});

test("a failed check of the permissions offers nothing", async () => {
  const { page } = await tabOf("superuser");
  const { folder, path } = await createFixture();
  await page.route(/capabilities/, (route) => route.fulfill({ status: 500 }));
  await load(page, `secrets?prefix=${folder}`);
  assert.equal(await link(page, "New secret").count(), 0);
  await load(page, `secret?path=${path}`);
  await page.getByRole("alert").waitFor();
  assert.equal(await button(page, "Delete").count(), 0);
});

test("a pilot is not offered an unblock that needs a superuser", async () => {
  await call("acl/issuers?action=block", { tenant: TENANT, issuer: "leads", subject: "walt" });
  const { page } = await tabOf("pilot");
  await load(page, "issuers");
  await page.getByText("Only a superuser can unblock it").waitFor();
  assert.equal(await button(page, "Unblock walt").count(), 0);
});

test("a denied listing is explained with a grant that allows it", async () => {
  const { name } = await createFixture();
  // The token's tenant is its default namespace.
  const headers = { "X-Vault-Token": await logIn("outsider"), "X-Spike-Request-Id": "denied-listing" };
  const list = () => fetch(`${variable("VAULT_ADDR")}/v1/secret/metadata/${name}/?list=true`, { headers });
  assert.equal((await list()).status, 403);
  const { page } = await tabOf("superuser");
  await load(page, "access?request=denied-listing.");
  await link(page, "Give this access").click();
  await button(page.getByRole("dialog"), "Give access").click();
  await page.getByRole("dialog").waitFor({ state: "detached" });
  assert.equal((await list()).status, 200);
});

test("a secret whose newest version is deleted can be rolled back", async () => {
  const { page } = await tabOf("superuser");
  const at = await createFixture();
  await call("secrets/delete", { path: at.path, versions: [2] });
  await load(page, `secret?path=${at.path}`);
  await page.getByText("Clients do not find it").waitFor();
  await button(page, "Roll back to version 1").click();
  await button(page.getByRole("dialog"), "Roll back").click();
  await page.getByText("Saved as version 3").waitFor();
  assert.equal((await stored(at)).debug, false);
});

test("an old sign-in response does not hide a session that works", async () => {
  const { page } = await tabOf("superuser");
  await page.goto(`${variable("VAULT_ADDR")}/ui/?state=used&code=used`);
  await page.getByText("Your earlier session continues").waitFor();
  await button(page, "Sign out").waitFor();
});

test("a retry through spike ui is applied once", async (context) => {
  const proxy = await startProxy();
  context.after(proxy.stop);
  const tab = await openTab(browser, proxy.link, "light");
  await tab.page.getByText("Signed in as").waitFor();
  const opened = await open(caseOf("change-key"), "", true, tab);
  await loseResponse(opened);
  await finish(opened);
});

if (IS_COMPLETE) {
  test("a superuser is offered no grant in a closed tenant", async () => {
    const { page } = await tabOf("superuser");
    spike("tenant", "create", "closed", "--closed", "true");
    await load(page, "path-access?prefix=tenants/closed/");
    await page.getByText("Only its pilot can change access").waitFor();
    assert.equal(await button(page, "Give access").count(), 0);
  });

  test("a save survives the failure of the leader", async () => {
    const opened = await open(caseOf("change-key"));
    await loseResponse(opened);
    spike("dev", "kill", "leader", "--data-dir", variable("CONSOLE_TEST_DATA"));
    await finish(opened);
  });
}
