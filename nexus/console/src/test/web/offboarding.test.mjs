// A person who has read 40 secrets is offboarded in the browser alone. The API only sets up, and checks the outcome.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { button, call, confirm, inspect, launchBrowser, openTab, panel, put, variable, visit } from "./harness.mjs";
import { JWKS, signJwt } from "./jwt.mjs";

/** @typedef {import("playwright-core").Page} Page */

const TENANT = "retail";
const ROTATED = ["SESSION_KEY", "CSRF_SECRET"];
const SERVICES = "cart catalog checkout invoices media orders reviews search shipping stock".split(" ");

const random = () => `Zq7${randomBytes(12).toString("hex")}`;
const createValues = () => ({
  db: random(),
  redis: random(),
  stripe: `sk_test_${random()}`,
  hook: `https://hooks.example.org/services/T01/B${randomBytes(2).toString("hex")}/${random()}`,
  SESSION_KEY: random(),
  CSRF_SECRET: random(),
});

/** Every secret by its path. The person reads those of her tenant. @param {ReturnType<typeof createValues>} v */
function secretsWith(v) {
  const database = `postgres://app:${encodeURIComponent(v.db)}@db.internal:5432/shop`;
  /** @type {Record<string, object>} */
  const own = {
    db: { DB_PASSWORD: v.db, username: "app", port: 5432 },
    cache: { REDIS_URL: `redis://:${v.redis}@cache.internal:6379/0` },
    stripe: { STRIPE_KEY: v.stripe, currency: "EUR" },
    alerts: { WEBHOOK_URL: v.hook },
    session: { SESSION_KEY: v.SESSION_KEY },
    csrf: { CSRF_SECRET: v.CSRF_SECRET },
    "admin-panel": { COOKIE_KEY: v.SESSION_KEY },
    payments: { "config.yaml": `stripe:\n  api_key: ${v.stripe}\n  retries: 3\n` },
    company: { company: "Acme Corp", region: "eu-west-1" },
    theme: { primary_color: "#1a73e8", THEME: "dark" },
  };
  for (const name of SERVICES) {
    own[`${name}/env`] = { ".env": `# ${name}\nLOG_LEVEL=info\nDATABASE_URL=${database}\n` };
    own[`${name}/cache`] = { REDIS_URL: `redis://:${v.redis}@cache.internal:6379/${name.length}`, ttl: 300 };
    own[`${name}/limits`] = { replicas: 3, cpu: "500m" };
  }
  return {
    ...Object.fromEntries(Object.entries(own).map(([name, data]) => [`tenants/${TENANT}/${name}`, data])),
    "tenants/ledger/stripe": { STRIPE_KEY: v.stripe },
    "tenants/ledger/gateway": { ".env": `PORT=8080\nCOOKIE_SECRET=${v.SESSION_KEY}\n` },
  };
}

/** @param {string} target @param {object} request */
const json = async (target, request) => JSON.parse(await call(target, request));

/** Stands in for the rotation controller. @param {string} path @param {object} data */
async function finishRotation(path, data) {
  const { rotation } = await json("secrets/rotation?action=report", { path, event: "start", version: 1 });
  await put(path, JSON.stringify(data));
  await call("secrets/rotation?action=report", { path, event: "finish", id: rotation.id, version: 2 });
}

/** @param {Page} page @param {string} name */
async function inspectDialog(page, name) {
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 800 });
    await inspect(page, `${name}-${width}`);
    assert.ok(await page.getByRole("dialog").evaluate((each) => each.scrollWidth <= each.clientWidth), "too wide");
  }
}

test("a person is offboarded without a terminal", async (context) => {
  const old = createValues();
  const fresh = { ...createValues(), db: `${random()}/@` };
  const before = Object.entries(secretsWith(old));
  for (const [path, data] of before) await put(path, JSON.stringify(data));
  const rules = new Map(ROTATED.map((key) => [`tenants/${TENANT}/${key.split("_")[0]?.toLowerCase()}`, key]));
  for (const [path, key] of rules) {
    await call("secrets/rotation", { path, rule: { keys: [key], userKey: "username", length: 32 } });
  }
  const issuer = "https://retail.example.org";
  const roles = [{ name: "default", spiffeId: `/tenant/${TENANT}/people/{sub|escape}` }];
  await call("acl/issuers", {
    issuer: { tenant: TENANT, name: "sso", issuer, audiences: ["spike"], keys: JWKS, roles },
  });
  const login = `tenants/${TENANT}/sso:uma@example.org`;
  await call("acl/access", { subject: login, path: `tenants/${TENANT}/`, level: "reader" });
  const jwt = await signJwt({ iss: issuer, sub: "uma@example.org" });
  const { token } = await json("acl/login", { tenant: TENANT, issuer: "sso", jwt });
  const read = before.map(([path]) => path).filter((path) => path.includes(TENANT));
  assert.equal(read.length, 40);
  await Promise.all(read.map((path) => call("secrets/json/read", { path }, token)));

  const browser = await launchBrowser();
  context.after(() => browser.close());
  const { page, problems } = await openTab(browser, `${variable("VAULT_ADDR")}/ui/`, "light");
  await page.evaluate((token) => sessionStorage.setItem("spike.token", token), variable("VAULT_TOKEN"));
  await page.reload();
  await visit(page, "incidents");
  await button(page, "Open an incident").click();
  await page.getByLabel("leaked path").fill(login);
  await button(page, "Open").click();
  await confirm(page, "Block the login", "Block");
  await panel(page, "Access to end").getByText("1 of 1 resolved").waitFor();

  const dialog = page.getByRole("dialog");
  const credentials = panel(page, "Credentials to replace");
  const row = (/** @type {string} */ text) => credentials.getByRole("row").filter({ hasText: text });
  /** Waits until the row has changed by itself. @param {string} name @param {string} submit */
  const finish = async (name, submit) => {
    await button(dialog, submit).click();
    await dialog.waitFor({ state: "detached" });
    await row(name)
      .getByRole("button", { name: /^(Replace|Update)/ })
      .waitFor({ state: "detached" });
  };
  /** @param {string} name @param {string} value */
  const enter = async (name, value) => {
    await button(page, `Replace credential ${name}`).click();
    await dialog.getByLabel("New value").fill(value);
  };

  await enter("DB_PASSWORD", old.db);
  await button(dialog, "Replace").click();
  await dialog.getByText("The new value is the old one").waitFor();
  await dialog.getByLabel("New value").fill(fresh.db);
  await finish("DB_PASSWORD", "Replace");

  await enter("REDIS_URL", `redis://:${fresh.redis}@cache.internal:6379/0`);
  await finish("REDIS_URL", "Replace");
  await enter("WEBHOOK_URL", fresh.hook);
  await finish("WEBHOOK_URL", "Replace");

  await enter("STRIPE_KEY", fresh.stripe);
  assert.equal(await dialog.getByLabel("tenants/ledger/stripe").isChecked(), false);
  await inspectDialog(page, "incident-replace");
  await dialog.getByLabel("tenants/ledger/stripe").check();
  await finish("STRIPE_KEY", "Replace");
  await row("STRIPE_KEY").getByText("it was in tenants/ledger/stripe, ").waitFor();

  await button(page, "Rotate exposed secrets").click();
  const rotations = [...rules].map(async ([path, key]) => {
    await page.waitForResponse((each) => each.url().endsWith("=rotate") && each.request().postDataJSON().path === path);
    await finishRotation(path, { [key]: fresh[/** @type {"SESSION_KEY"} */ (key)] });
  });
  await button(dialog, "Rotate").click();
  await Promise.all(rotations);
  await button(page, "Update copies credential SESSION_KEY").click();
  await dialog.getByLabel("tenants/ledger/gateway").check();
  await inspectDialog(page, "incident-copies");
  await finish("SESSION_KEY", "Update");
  await inspect(page, "incident-replaced");

  // A color looks random, so it may be listed as a credential.
  if ((await row("primary_color").count()) > 0) {
    await page.getByLabel("Select credential primary_color").check();
    await button(page, "Mark as not secret").click();
    await dialog.getByLabel("Reason").fill("a color");
    await finish("primary_color", "Mark");
  }
  await confirm(page, "Mark all as not secret", "Mark");
  await dialog.waitFor({ state: "detached" });
  await page.getByText("Revoke the old values, then confirm").waitFor();
  await page.getByLabel("Select items").selectOption("All replaced");
  await page.getByRole("button", { name: /^Resolve \d+ selected/ }).click();
  await page.getByLabel("Reason").fill("revoked at the providers");
  await button(page, "Resolve").click();
  await confirm(page, "Close incident", "Close");
  await panel(page, "Summary").getByText("closed", { exact: true }).waitFor();

  for (const [path, data] of Object.entries(secretsWith(fresh))) {
    assert.deepEqual((await json("secrets/json/read", { path })).data, data, path);
  }
  await assert.rejects(call("secrets/json/read", { path: read[0] }, token));
  assert.deepEqual(problems, []);
});
