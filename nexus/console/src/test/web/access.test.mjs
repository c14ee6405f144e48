// Giving and removing access by name through `spike ui`. The grantees' own requests show the effect.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import {
  awaitRow,
  button,
  call,
  inspect,
  launchBrowser,
  link,
  openTab,
  panel,
  put,
  settled,
  startProxy,
  variable,
  visit,
} from "./harness.mjs";
import { JWKS, signJwt } from "./jwt.mjs";

/** @typedef {import("playwright-core").Page} Page */

const FOLDER = "tenants/pay/prod/";
const DB = `${FOLDER}db`;
const STRIPE = `${FOLDER}stripe`;
const NEIGHBOR = "tenants/pay/prod-admin/root";
const DANA = "dana+ops@example.org";
const ISSUERS = {
  corp: {
    subjectClaim: "email",
    roles: [{ name: "default", spiffeId: "/people/{email|escape}", groupsClaim: "groups" }],
  },
  kubernetes: {
    roles: [
      { name: "default", spiffeId: "/workload/ns/{/kubernetes.io/namespace}/sa/{/kubernetes.io/serviceaccount/name}" },
    ],
  },
  github: {
    roles: [{ name: "deploy", spiffeId: "/ci/deploy", boundClaims: { sub: ["repo:pay"] } }],
  },
};

/** @type {import("playwright-core").Browser} */
let browser;
/** @type {Awaited<ReturnType<typeof startProxy>>} */
let proxy;
/** @type {Awaited<ReturnType<typeof openTab>>} */
let admin;
let dana = "";

/** @param {string} name @param {object} settings */
function createIssuer(name, settings) {
  const issuer = { name, issuer: `https://${name}.example.org`, audiences: ["spike"], keys: JWKS, ...settings };
  return call("acl/issuers", { issuer });
}

/** Returns a token. @param {string} issuer @param {object} claims */
async function logIn(issuer, claims, role = "default", tenant = "") {
  const jwt = await signJwt({ iss: `https://${issuer}.example.org`, ...claims });
  return String(JSON.parse(await call("acl/login", { tenant, issuer, role, jwt })).token);
}

/** @param {string} token @param {string} path */
function read(token, path) {
  const request = { method: "POST", headers: { Authorization: `Bearer ${token}` }, body: JSON.stringify({ path }) };
  return fetch(`${variable("VAULT_ADDR")}/v1/secrets/json/read`, request);
}

/** @param {string} token @param {string[]} readable */
async function assertReadsOnly(token, ...readable) {
  for (const path of [DB, STRIPE, NEIGHBOR]) {
    assert.equal((await read(token, path)).status, readable.includes(path) ? 200 : 401, path);
  }
}

/** Opens the console at Nexus, where any denied request counts as a problem. @param {string} token */
async function openAs(token) {
  const tab = await openTab(browser, `${variable("VAULT_ADDR")}/ui/`, "dark");
  tab.page.on("response", (response) => response.status() === 401 && tab.problems.push(`denied: ${response.url()}`));
  await tab.page.evaluate((value) => sessionStorage.setItem("spike.token", value), token);
  await tab.page.reload();
  return tab;
}

/** @param {Page} page @param {string} subject */
async function submitGrant(page, subject, level = "reader") {
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Who").fill(subject);
  await dialog.getByRole("radio", { name: level }).check();
  await button(dialog, "Give access").click();
}

/** @param {Page} page @param {string} subject @param {string} [level] */
async function grant(page, subject, level) {
  await button(page, "Give access").click();
  await submitGrant(page, subject, level);
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await settled(page);
}

/** Leaves the dialog open. @param {Page} page @param {string} subject @param {string} outcome */
async function remove(page, subject, outcome) {
  await settled(page);
  await page.getByRole("button", { name: `${subject} from` }).click();
  await button(page, "Remove access").click();
  await page.getByRole("dialog").getByText(outcome, { exact: true }).waitFor();
}

before(async () => {
  for (const path of [DB, STRIPE, NEIGHBOR]) await put(path, JSON.stringify({ key: crypto.randomUUID() }));
  for (const [name, settings] of Object.entries(ISSUERS)) await createIssuer(name, settings);
  [browser, proxy] = await Promise.all([launchBrowser(), startProxy()]);
  admin = await openTab(browser, proxy.link, "light");
});

after(async () => {
  proxy?.stop();
  await browser?.close();
  // The investigation runs on the same cluster.
  for (const name of Object.keys(ISSUERS)) await call("acl/issuers?action=delete", { name });
  assert.deepEqual(admin.problems, []);
});

test("a person gets a folder by her address, before her first login", async () => {
  const { page } = admin;
  await link(page, "tenants/").press("Enter");
  await link(page, "pay/").waitFor();
  await link(page, "Access").click();
  await awaitRow(page, "Built-in role");
  assert.equal(await button(page, "Give access").count(), 0);
  for (const name of ["Contents", "pay/", "prod/"]) await link(page, name).click();
  await link(page, "db").waitFor();
  await link(page, "Access").click();
  await button(page, "Give access").click();
  await submitGrant(page, "group:typo:payments");
  await page.getByRole("dialog").getByRole("alert").getByText("typo").waitFor();
  await inspect(page, "access-grant");
  await submitGrant(page, DANA, "editor");
  await awaitRow(page, `${DANA} (corp) editor Grant on ${FOLDER}`);

  dana = await logIn("corp", { sub: "1", email: DANA, email_verified: true, groups: ["payments"] });
  await assertReadsOnly(dana, DB, STRIPE);
  await call("secrets/json/write", { path: DB, data: { key: crypto.randomUUID() } }, dana);
});

test("a developer starts at her secrets, and causes no denial", async () => {
  const { page, problems } = await openAs(dana);
  await link(page, "stripe").waitFor();
  await inspect(page, "developer-start");
  await link(page, "Access").click();
  await page.getByText("You may not see who has access").waitFor();
  assert.deepEqual(problems, []);
  await page.close();
});

test("a pod and a CI job get one secret, and lose it", async () => {
  const { page } = admin;
  const account = { namespace: "pay", serviceaccount: { name: "web" } };
  const tokens = {
    "serviceaccount:pay:web": await logIn("kubernetes", {
      sub: "system:serviceaccount:pay:web",
      "kubernetes.io": account,
    }),
    "role:github:deploy": await logIn("github", { sub: "repo:pay" }, "deploy"),
  };
  await visit(page, `secret?path=${DB}`);
  await panel(page, "Versions").waitFor();
  await link(page, "Access").click();
  for (const [subject, token] of Object.entries(tokens)) {
    await assertReadsOnly(token);
    await grant(page, subject);
    await assertReadsOnly(token, DB);
  }
  await page.getByText("Advanced: patterns").click();
  await awaitRow(page, "deploy of issuer github");
  for (const [subject, token] of Object.entries(tokens)) {
    await remove(page, subject, "No access remains");
    await link(page.getByRole("dialog"), DB).waitFor();
    await assertReadsOnly(token);
    await button(page, "Close").click();
  }
  await page.getByRole("row", { name: "deploy of issuer github" }).waitFor({ state: "detached" });
  await page.getByText("Advanced: patterns").click();
});

test("removing a person's grant reports the access that her team still has", async () => {
  const { page } = admin;
  await button(page, "Give access").click();
  for (const known of [`corp:${DANA}`, "role:github:deploy"]) {
    await page.locator(`option[value="${known}"]`).waitFor({ state: "attached" });
  }
  await submitGrant(page, "group:corp:payments");
  await awaitRow(page, /^group:corp:payments/);
  await awaitRow(page, /^dana\S+ \(corp\) editor .* \d\d:\d\d:\d\d/);
  await inspect(page, "access");
  await remove(page, DANA, "Access remains");
  await page.getByRole("dialog").getByRole("row", { name: "group:corp:payments" }).waitFor();
  await link(page.getByRole("dialog"), STRIPE).waitFor();
  await inspect(page, "access-remove");
  await assertReadsOnly(dana, DB);
  await button(page, "Close").click();
});

test("a failed check after a removal is reported as unknown", async () => {
  const { page } = admin;
  await settled(page);
  await page.route(/access\?action=list/, (route) => route.abort());
  await remove(page, "group:corp:payments", "SPIKE cannot tell whether access remains");
  await page.unrouteAll();
  await assertReadsOnly(dana);
  await button(page, "Close").click();
});

test("explanations and audit views accept the subjects of grants", async () => {
  const { page } = admin;
  const request = String((await read(dana, NEIGHBOR)).headers.get("X-Spike-Request-Id"));
  await call("acl/access?action=list", { subject: DANA, path: DB }); // Commits the pending audit records.
  await visit(page, `access?${new URLSearchParams({ request, actor: DANA, path: NEIGHBOR })}`);
  await page.getByText("Denied", { exact: true }).waitFor();
  await page.getByText(`as reader of ${NEIGHBOR}`).waitFor();
  await inspect(page, "explain-grant");
  await link(page, "Give this access").click();
  await button(page.getByRole("dialog"), "Give access").click();
  await page.getByText("Access granted").waitFor();
  await assertReadsOnly(dana, NEIGHBOR);
  await call("acl/access?action=revoke", { subject: DANA, path: NEIGHBOR });

  await visit(page, "audit?actor=serviceaccount:pay:web");
  await awaitRow(page, new RegExp(`sa/web .*secret get ${DB} done`));
  assert.doesNotMatch(await panel(page, "Records").innerText(), /dana|deploy/);
  await visit(page, "incident?actor=role:github:deploy");
  await link(panel(page, "Left to rotate"), DB).waitFor();
  await visit(page, "incident?actor=spiffe://spike.ist/not valid");
  await page.getByText("Invalid request").waitFor();
});

test("a glob is rejected, and its explicit spelling is listed as a policy", async () => {
  const { page } = admin;
  await visit(page, "policy");
  await page.getByLabel("Name", { exact: true }).fill("glob");
  await page.getByLabel("Identities").fill("group:corp:payments");
  await page.getByLabel("Paths").fill(`${FOLDER}*`);
  await page.getByLabel("read", { exact: true }).check();
  await button(page, "Simulate change").click();
  await page.getByText(`write ^${FOLDER}.*$`).waitFor();
  await inspect(page, "policy-rejected");
  assert.equal(await button(page, "Save policy").count(), 0);
  await assertReadsOnly(dana);
  await page.getByLabel("Paths").fill(`^${FOLDER.slice(0, -1)}[^/]*(/.*)?$`);
  await button(page, "Simulate change").click();
  await button(page, "Save policy").click();
  await link(page, "glob").waitFor();
  await assertReadsOnly(dana, DB, STRIPE, NEIGHBOR);

  await visit(page, `path-access?path=${NEIGHBOR}`);
  await link(panel(page, "Who has access"), "glob").waitFor();
  assert.equal(await page.getByRole("button", { name: "Remove" }).count(), 0);
  await call("acl/policy?action=delete", { id: "glob" });
});

/** @param {Page} page @param {string} subject @param {string} limit @param {string} label @param {string} duration */
async function grantWithLimit(page, subject, limit, label, duration) {
  await button(page, "Give access").click();
  await page.getByLabel("When").selectOption({ label: limit });
  await page.getByLabel(label).fill(duration);
  await page.getByLabel("Reason").fill("yearly audit");
  await submitGrant(page, subject);
  await page.getByRole("dialog").waitFor({ state: "detached" });
  await settled(page);
}

test("a contractor gets two weeks, and a member starts on-call access", async () => {
  const { page } = admin;
  await visit(page, `path-access?prefix=${FOLDER}`);
  await grantWithLimit(page, "corp:carl@example.org", "For a time", "Duration", "14d");
  await awaitRow(page, `Temporary, until ${new Date(Date.now() + 14 * 86_400_000).toISOString().slice(0, 4)}`);
  await assertReadsOnly(await logIn("corp", { sub: "carl", email: "carl@example.org" }), DB, STRIPE);
  await grantWithLimit(page, "group:corp:oncall", "Only on demand", "start it for at most", "1h");
  await awaitRow(page, "On demand for 1h");
  await inspect(page, "access-limited");

  const token = await logIn("corp", { sub: "olga", email: "olga@example.org", groups: ["oncall"] });
  await assertReadsOnly(token);
  const member = await openAs(token);
  await member.page.getByRole("button", { name: `reader of ${FOLDER}` }).click();
  await member.page.getByLabel("Reason").fill("incident 4711");
  await button(member.page, "Start access").click();
  await link(panel(member.page, "Your access on demand"), FOLDER).waitFor();
  await inspect(member.page, "access-started");
  await assertReadsOnly(token, DB, STRIPE);
  assert.deepEqual(member.problems, []);
  await member.page.close();

  for (const subject of ["corp:carl@example.org", "group:corp:oncall"]) {
    await call("acl/access?action=revoke", { subject, path: FOLDER });
  }
  await assertReadsOnly(token);
});

test("a tenant's pilot gives access without causing a denial", async () => {
  const roles = [{ name: "pilot", spiffeId: "/spike/pilot/scope/tenants/pay", boundClaims: { sub: ["pat"] } }];
  await createIssuer("leads", { tenant: "pay", roles });
  const { page, problems } = await openAs(await logIn("leads", { sub: "pat" }, "pilot", "pay"));
  await link(page, "Access").click();
  await grant(page, DANA);
  await assertReadsOnly(dana, DB, STRIPE, NEIGHBOR);
  await page.setViewportSize({ width: 375, height: 700 });
  await inspect(page, "access-phone");
  assert.deepEqual(problems, []);
  await page.close();
});

test("the list shows who can create the secret IDs of a role that has access", async () => {
  const { page } = admin;
  const roles = [{ name: "oncall", spiffeId: "/machines/oncall" }];
  await call("acl/issuers", { issuer: { name: "machines", type: "approle", roles } });
  await call("acl/access", { subject: "machines:oncall", path: STRIPE, level: "reader" });
  await call("acl/policy", {
    name: "approvers",
    spiffeidPattern: "^spiffe://spike\\.ist/person/lead$",
    pathPattern: "^secret-id:machines/oncall$",
    permissions: ["put"],
  });
  await visit(page, `path-access?path=${STRIPE}`);
  await awaitRow(page, /lead.* through machines:oncall put possible/);
  await inspect(page, "access-indirect");
  await call("acl/access?action=revoke", { subject: "machines:oncall", path: STRIPE });
  await call("acl/policy?action=delete", { id: "approvers" });
  await call("acl/issuers?action=delete", { name: "machines" });
});
