// Daily work on secrets and logins: a superuser through `spike ui`, and people through OpenID Connect at Nexus.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import {
  awaitRow,
  button,
  call,
  confirm,
  inspect,
  launchBrowser,
  link,
  openTab,
  panel,
  put,
  settled,
  spike,
  startProxy,
  variable,
  visit,
} from "./harness.mjs";

/** @typedef {import("playwright-core").Page} Page */

const NEXUS = variable("VAULT_ADDR");
const FOLDER = "tenants/daily/";
const ISSUER = { tenant: "daily", name: "staff" };
const TYPED = '{"user":"app","password":"canary-1","port":12345678901234567890}';

/** @type {import("playwright-core").Browser} */
let browser;
/** @type {Awaited<ReturnType<typeof startProxy>>} */
let proxy;
/** @type {Awaited<ReturnType<typeof openTab>>} */
let admin;

/** The current values, as JSON text. @param {string} name */
async function stored(name) {
  return /"data":(.*)}$/s.exec(await call("secrets/json/read", { path: FOLDER + name }))?.[1];
}

/** Writes the versions, and opens the secret as the superuser. @param {string} name @param {string[]} versions */
async function open(name, ...versions) {
  for (const data of versions) await put(FOLDER + name, data);
  await visit(admin.page, `secret?path=${FOLDER}${name}`);
  await admin.page.getByRole("heading", { name: FOLDER + name }).waitFor();
  return admin.page;
}

/** @param {string} name */
async function signIn(name, role = "") {
  const tab = await openTab(browser, `${NEXUS}/ui/#/sign-in?issuer=staff&tenant=daily&role=${role}`, "dark");
  await button(tab.page, `Sign in with staff of tenant daily${role && ` as ${role}`}`).click();
  await tab.page.locator("[name=login]").fill(name);
  await tab.page.locator("[name=password]").fill("any");
  await button(tab.page, "Sign-in").click();
  await button(tab.page, "Continue").click();
  await tab.page.getByText("Signed in as").waitFor();
  return tab;
}

/** @param {Page} page */
async function tokenOf(page) {
  return String(await page.evaluate(() => sessionStorage.getItem("spike.token")));
}

before(async () => {
  await put(`${FOLDER}shared`, '{"password":"shared-1"}');
  const provider = variable("CONSOLE_TEST_PROVIDER");
  const roles = [
    { name: "default", spiffeId: "/tenant/daily/people/{sub}", groupsClaim: "groups", boundClaims: { sub: ["b*"] } },
    { name: "pilot", spiffeId: "/spike/pilot/scope/tenants/daily", boundClaims: { sub: ["pat"] } },
  ];
  const client = { issuer: provider, discoveryUrl: provider, clientId: "console", audiences: ["console"] };
  await call("acl/issuers", { issuer: { ...ISSUER, ...client, roles } });
  // The test provider expects the redirect URI that a tenant's provider gets if the cluster has another one.
  const other = { issuer: "https://sso.example.org", jwksUrl: `${provider}/jwks`, clientId: "spike" };
  await call("acl/issuers", { issuer: { name: "other", audiences: ["spike"], ...other } });
  const readers = { pathPattern: `^${FOLDER}shared$`, permissions: ["read"] };
  await call("acl/policy", { name: "staff", spiffeidPattern: "^spiffe://spike\\.ist/tenant/daily/.*$", ...readers });
  await call("acl/policy", { name: "ops", spiffeidPattern: "group:tenants/daily/staff:ops", ...readers });
  [browser, proxy] = await Promise.all([launchBrowser(), startProxy()]);
  admin = await openTab(browser, proxy.link, "light");
  await admin.page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await panel(admin.page, "Contents").waitFor();
});

after(async () => {
  proxy?.stop();
  await browser?.close();
  // The investigation runs on the same cluster.
  for (const issuer of [ISSUER, { name: "other" }]) await call("acl/issuers?action=delete", issuer);
  assert.deepEqual(admin.problems, []);
});

test("undelete restores only the latest deletion", async () => {
  const page = await open("deleted", '{"k":"1"}', '{"k":"2"}', '{"k":"3"}');
  await button(page, "Delete version 3").click();
  await page.getByText("Clients then no longer find the secret").waitFor();
  await button(page, "Delete version").click();
  await awaitRow(page, /^3 deleted/);
  await assert.rejects(stored("deleted"));
  await call("secrets/write", { path: `${FOLDER}deleted`, values: { k: "4" } });
  await page.reload();
  await awaitRow(page, /^4 current/);
  await confirm(page, "Delete", "Delete secret");
  await page.getByText("This secret is deleted").waitFor();
  await assert.rejects(stored("deleted"));
  await button(page, "Undelete").click();
  await inspect(page, "secret-undelete");
  assert.equal(await page.getByRole("alert").count(), 0);
  await button(page.getByRole("dialog"), "Undelete").click();
  await page.getByText("Undeleted versions 4, 2, 1").waitFor();
  assert.equal(await stored("deleted"), '{"k":"4"}');
});

test("metadata can be edited, and a folder shows the expiry", async () => {
  const page = await open("labeled", TYPED);
  await button(page, "Edit settings").click();
  await page.getByLabel("user", { exact: true }).check();
  await page.getByLabel("Lifetime").fill("soon");
  await button(page, "Save").click();
  await page.getByText("must be 0 or a duration").waitFor();
  assert.doesNotMatch(await call("secrets/metadata/read", { path: `${FOLDER}labeled` }), /"user"/);
  await page.getByLabel("Lifetime").fill("30d");
  await button(page, "Save").click();
  await button(page, "Edit metadata").click();
  await page.getByLabel("Labels").fill("app=shop\nno value");
  await button(page, "Save").click();
  await page.getByText("line 2 of the labels").waitFor();
  await page.getByLabel("Labels").fill("app=shop\n");
  await page.getByLabel("Valid until (UTC)").fill("2020-01-02T03:04:05");
  await page.getByLabel("Renew this version by").fill("2019-05-06T07:08:09");
  await inspect(page, "secret-metadata");
  await button(page, "Save").click();
  await page.getByText("Saved the metadata").waitFor();
  await page.getByText("This secret is expired").waitFor();
  const { settings, secret } = JSON.parse(await call("secrets/metadata/read", { path: `${FOLDER}labeled` }));
  assert.deepEqual(secret.attributes.labels, { app: "shop" });
  assert.equal(secret.renewal.renewBy, "2019-05-06T07:08:09Z");
  assert.deepEqual([settings.nonSecretKeys, settings.deleteVersionAfter], [["user"], "720h0m0s"]);

  admin.requests.length = 0;
  await link(page, "daily").click();
  await awaitRow(page, /^labeled Secret 1 .* 2020-01-02 03:04:05 expired 2019-05-06 07:08:09 overdue/);
  await inspect(page, "folder");
  assert.deepEqual(
    admin.requests.filter((path) => path.startsWith("/v1/secrets")),
    ["/v1/secrets/names"],
  );
});

test("a move keeps types and metadata, and overwrites only on request", async () => {
  const [path, target] = [`${FOLDER}source`, `${FOLDER}new/source`];
  const attributes = { type: "workload", spiffeId: "spiffe://spike.ist/workload/shop", labels: { app: "shop" } };
  await call("secrets/typed/write", { path, attributes });
  await call("secrets/metadata/write", { path, maxVersions: 7, nonSecretKeys: ["user"] });
  await put(target, '{"other":"value"}');
  const page = await open("source", '{"old":"version"}', TYPED);
  await call("secrets/typed/write", { path, attributes, renewBy: "2099-01-02T03:04:05Z" });
  await button(page, "Move").click();
  await page.getByLabel("New path").fill(`${FOLDER}new/`);
  await button(page, "Move secret").click();
  await page.getByText("exists and differs").waitFor();
  assert.equal(await stored("new/source"), '{"other":"value"}');
  await inspect(page, "secret-move");
  await page.getByLabel("Write a new version there").check();
  await button(page, "Move secret").click();
  await page.getByRole("heading", { name: target }).waitFor();

  assert.equal(await stored("new/source"), TYPED);
  await assert.rejects(stored("source"));
  const { settings, secret } = JSON.parse(await call("secrets/metadata/read", { path: target }));
  assert.deepEqual([secret.attributes, settings.maxVersions, settings.nonSecretKeys], [attributes, 7, ["user"]]);
  assert.equal(secret.renewal.renewBy, "2099-01-02T03:04:05Z");

  await open("unbound", '{"k":"v"}');
  await button(page, "Move").click();
  await page.getByLabel("New path").fill(target);
  await button(page, "Move secret").click();
  await page.getByText("would let others read its earlier versions").waitFor();
  await page.getByLabel("New path").fill(`${FOLDER}renamed`);
  await button(page, "Move secret").click();
  await page.getByRole("heading", { name: `${FOLDER}renamed` }).waitFor();
  assert.equal(await stored("renamed"), '{"k":"v"}');
});

test("a .env file is imported without showing its values", async () => {
  const page = await open("imported", '{"A":"old","KEPT":1}');
  /** @param {string} text */
  const choose = (text) =>
    page
      .getByLabel(".env file")
      .last()
      .setInputFiles({ name: "app.env", mimeType: "", buffer: Buffer.from(text) });
  await button(page, "Import .env").click();
  await choose("A=1\r\nB='canary\r\n");
  await page.getByText("app.env, line 2: missing closing quote.").waitFor();
  await choose("\ufeffexport A='canary #1'\r\nB=\"x\r\ny\"\r\n");
  await awaitRow(page, "KEPT kept");
  await inspect(page, "secret-import");
  assert.doesNotMatch(await page.content(), /canary/);
  await button(page, "Import").click();
  await page.getByText("Saved as version 2").waitFor();
  assert.equal(await stored("imported"), '{"A":"canary #1","KEPT":1,"B":"x\\ny"}');

  await visit(page, `new-secret?prefix=${FOLDER}created`);
  await page.getByRole("heading", { name: "New secret" }).waitFor();
  await choose("A='1\r\n2'\nB=3\n");
  await page.getByRole("group", { name: "Entry 2" }).waitFor();
  await button(page, "Save").click();
  await panel(page, "Values of version 1").waitFor();
  assert.equal(await stored("created"), '{"A":"1\\r\\n2","B":"3"}');
});

test("one key is copied, shown and changed without the others", async () => {
  const page = await open("keys", TYPED);
  await button(page, "Copy password").click();
  await button(page, "Copied password").waitFor();
  assert.equal(await page.evaluate(() => navigator.clipboard.readText()), "canary-1");
  await button(page, "Show port").click();
  await page.getByText("12345678901234567890").waitFor();
  await inspect(page, "secret-keys");
  assert.doesNotMatch(await page.content(), /canary/);

  admin.requests.length = 0;
  await button(page, "Change password").click();
  await page.getByLabel("New value").fill("canary-2");
  await put(`${FOLDER}keys`, TYPED.replace("app", "concurrent"));
  await button(page, "Save").click();
  await page.getByLabel("Overwrite any change to 'password'").check();
  await page.getByText("other keys of version 2").waitFor();
  await button(page, "Save").click();
  await page.getByText("Saved as version 3").waitFor();
  assert.equal(await stored("keys"), TYPED.replace("app", "concurrent").replace("canary-1", "canary-2"));
  await panel(page, "Values of version 3").waitFor();
  await confirm(page, "Remove port", "Remove key");
  await panel(page, "Values of version 4").waitFor();
  assert.equal(await stored("keys"), '{"user":"concurrent","password":"canary-2"}');
  assert.ok(!admin.requests.includes("/v1/secrets/json/read"));
});

test("a diff hides values until they are shown", async () => {
  const page = await open("diff", '{"a":"canary-1","b":1,"c":"x"}', '{"a":"canary-2","b":1,"d":"y"}');
  await button(page, "Compare version 1").click();
  for (const row of ["a not compared", "c removed", "d added"]) await awaitRow(page, row);
  await button(page, "Compare values").click();
  for (const row of ["a changed", "b same"]) await awaitRow(page, row);
  assert.doesNotMatch(await page.content(), /canary/);
  await button(page.getByRole("dialog"), "Show a").click();
  await awaitRow(page, "a changed canary-1 canary-2");
  await inspect(page, "secret-diff");
  await button(page, "Close").click();
});

test("a diff marks the changed lines of a text", async () => {
  const texts = ["A=1\nB=canary-1\nC=3", "NEW=0\nA=1\nB=canary-2\nC=3"];
  const page = await open("lines", ...texts.map((env) => JSON.stringify({ env })));
  await confirm(page, "Compare version 1", "Compare values");
  await awaitRow(page, "env changed Hidden (line 2) Hidden (lines 1, 3)");
  assert.doesNotMatch(await page.content(), /canary/);
  await button(page.getByRole("dialog"), "Show env").click();
  await inspect(page, "secret-diff-lines");
  assert.deepEqual(await page.locator("del").allTextContents(), ["B=canary-1"]);
  assert.deepEqual(await page.locator("ins").allTextContents(), ["NEW=0", "B=canary-2"]);
  await button(page, "Close").click();
});

/** @param {Page} page @param {string} destination */
async function compareWith(page, destination) {
  await button(page, "Compare and promote").click();
  await page.getByLabel(/^Destination/).fill(FOLDER + destination);
  await button(page, "Compare").click();
}

test("one dialog compares folders and promotes chosen keys", async () => {
  const { page, requests } = admin;
  await put(`${FOLDER}staging/web`, '{"DB":"canary-s","FLAG":12345678901234567890,"POOL":{"a":null},"SAME":"x"}');
  await put(`${FOLDER}staging/jobs`, '{"QUEUE":"q","DEBUG":"1"}');
  await put(`${FOLDER}prod/web`, '{"DB":"canary-p","POOL":{"b":1},"SAME":"x","STRIPE_KEY":"k"}');
  await visit(page, `secrets?prefix=${FOLDER}staging/`);
  await link(page, "jobs").waitFor();
  requests.length = 0;
  await compareWith(page, "prod");
  for (const row of ["FLAG present missing", "STRIPE_KEY missing present", "DB value not compared"])
    await awaitRow(page, row);
  assert.ok(!requests.some((path) => path.endsWith("/read")));

  await page.getByLabel("Also compare values").check();
  await button(page, "Compare").click();
  await awaitRow(page, "web DB differs differs");
  for (const label of ["Add FLAG", "Replace POOL", "Add QUEUE"]) await page.getByLabel(label).check();
  assert.doesNotMatch(await page.content(), /canary|SAME/);
  await inspect(page, "compare-folders");
  await page.getByText(`Missing or deleted: ${FOLDER}prod/jobs`).waitFor();
  await button(page, "Copy 3 keys").click();
  await page.getByText("Copied FLAG, POOL").waitFor();
  await page.getByText("Working…").waitFor({ state: "detached" });
  await settled(page);
  assert.equal(
    await stored("prod/web"),
    '{"DB":"canary-p","POOL":{"a":null},"SAME":"x","STRIPE_KEY":"k","FLAG":12345678901234567890}',
  );
  assert.equal(await stored("prod/jobs"), '{"QUEUE":"q"}');

  await put(`${FOLDER}prod/jobs`, '{"DEBUG":"concurrent"}');
  await page.getByLabel("Add DEBUG").check();
  await button(page, "Copy 1 key").click();
  await page.getByText("is at version 2, but version 1 was expected").waitFor();
  assert.equal(await stored("prod/jobs"), '{"DEBUG":"concurrent"}');

  await awaitRow(page, "jobs DEBUG differs differs source 1, destination 2");
  await put(`${FOLDER}staging/jobs`, '{"DEBUG":"swapped"}');
  await page.getByLabel("Replace DEBUG").check();
  await button(page, "Copy 1 key").click();
  await page.getByText(`${FOLDER}staging/jobs has just changed`).waitFor();
  assert.equal(await stored("prod/jobs"), '{"DEBUG":"concurrent"}');
  await button(page, "Close").click();
});

test("a partial comparison does not report equal secrets", async () => {
  const attributes = { type: "raw", notBefore: "2099-01-01T00:00:00Z" };
  await call("secrets/typed/write", { path: `${FOLDER}partial/b`, attributes, data: { k: "2" }, revision: "0" });
  const page = await open("partial/a", '{"k":"1"}');
  await compareWith(page, "partial/b");
  await page.getByText(`you may not see the keys of ${FOLDER}partial/b`).waitFor();
  assert.doesNotMatch(await page.content(), /same keys/);
  await inspect(page, "compare-incomplete");
  await button(page, "Close").click();
});

test("search finds several words in paths and key names", async () => {
  const { page } = admin;
  await put(`${FOLDER}search/eu/api`, '{"MAIL_TOKEN":"1","OTHER":"2"}');
  await put(`${FOLDER}search/us/api`, '{"MAIL_TOKEN":"3"}');
  await visit(page, `secrets?prefix=${FOLDER}search/`);
  await page.getByLabel("Words in path or key names").fill("mail_token EU");
  await page.keyboard.press("Enter");
  await awaitRow(page, /api MAIL_TOKEN$/);
  await inspect(page, "search-keys");
  assert.deepEqual(await page.locator("tbody a").allTextContents(), [`${FOLDER}search/eu/api`]);
});

test("the audit page hides only the viewer's own browsing", async () => {
  const { page } = admin;
  await visit(page, `audit?path=${FOLDER}keys`);
  for (const operation of ["secret put", "secret get"]) await awaitRow(page, operation);
  await settled(page);
  assert.equal(await page.getByRole("row", { name: "secret metadata" }).count(), 0);
  await inspect(page, "audit");
  await page.getByLabel("Hide my own browsing").click();
  await awaitRow(page, "secret metadata");
});

test("the audit page notes a count that the time range cuts", async () => {
  const { page } = admin;
  const read = () => stored("polled");
  await put(`${FOLDER}polled`, '{"v":"1"}');
  await read();
  await read();
  const until = Math.ceil(Date.now() / 1000) * 1000 + 1000;
  await page.waitForFunction((time) => Date.now() > time, until);
  await read();
  await visit(page, `audit?path=${FOLDER}polled&until=${new Date(until).toISOString().slice(0, 19)}`);
  await panel(page, "Records").getByText("the time range begins or ends between those").waitFor();
});

test("a failed rotation is shown, and the rule keeps the secret from moving", async () => {
  const path = `${FOLDER}rotated`;
  await put(path, '{"password":"rotated-1"}');
  await call("secrets/rotation", { path, rule: { keys: ["password"], userKey: "username", length: 32 } });
  await call("secrets/rotation?action=rotate", { path });
  await call("secrets/rotation?action=report", { path, event: "fail", error: "<b>no route</b>" });
  const { page } = admin;
  await visit(page, "incident");
  await awaitRow(page, "failed <b>no route</b>");
  await link(panel(page, "Failed, overdue and untested rotations"), path).click();
  await button(panel(page, "Rotation"), "Rotate now").waitFor();
  await inspect(page, "secret-rotation");

  // Stands in for the controller.
  const requested = page.waitForResponse(/action=rotate/);
  await confirm(page, "Rotate now", "Rotate");
  await requested;
  const { rotation } = JSON.parse(await call("secrets/rotation?action=report", { path, event: "start", version: 1 }));
  await put(path, '{"password":"rotated-2"}');
  await call("secrets/rotation?action=report", { path, event: "finish", id: rotation.id, version: 2 });
  await page.getByText("Rotated to version 2").waitFor();
  await panel(page, "Values of version 2").waitFor();

  await button(page, "Move").click();
  await page.getByLabel("New path").fill(`${FOLDER}elsewhere`);
  await button(page, "Move secret").click();
  await page.getByText("has a rotation rule, which applies to its path").waitFor();
  await button(page, "Cancel").click();
});

test("a rule is created, shows its tests, and guards its keys", async () => {
  const path = `${FOLDER}ruled/db`;
  await put(`${FOLDER}ruled/env`, '{"LOG":"info"}');
  await put(`${FOLDER}ruled/copy`, '{"copied":"ruled-password-2"}');
  const page = await open(
    "ruled/db",
    '{"username":"a","password":"ruled-password-1"}',
    '{"username":"b","password":"ruled-password-2"}',
  );
  await button(page, "Add rotation rule").click();
  await page.getByLabel("Target in").fill("db");
  await page.getByLabel("Interval").fill("30d");
  await page.getByLabel("Maintenance window").fill("Sat 02:00-04:00");
  await button(page, "Add derived key").click();
  await page.getByLabel("Key", { exact: true }).fill("URL");
  await page.getByLabel("In secret").fill(`${FOLDER}ruled/env`);
  await page.getByLabel("Template").fill("pg://{{username|url}}:{{password|url}}@db");
  await inspect(page, "rotation-rule");
  await button(page, "Add rule").click();
  const status = panel(page, "Rotation");
  for (const text of [/^untested$/, "Sat 02:00-04:00", `URL in ${FOLDER}ruled/env`, `copied in ${FOLDER}ruled/copy`])
    await status.getByText(text).waitFor();

  // Stands in for the controller.
  const credentials = [
    { user: "a", firstVersion: 1, lastVersion: 1, state: "working" },
    { user: "b", firstVersion: 2, lastVersion: 2, state: "rejected" },
  ];
  const login = { outcome: "rejected", version: 2, error: "wrong password" };
  const observation = { login, intervalSeconds: 900, examinedVersion: 2, credentials, derivedVersions: [1] };
  await call("secrets/rotation?action=report-test", { path, id: "t", leaseSeconds: 60 });
  await call("secrets/rotation?action=report-test", { path, id: "t", observation });
  await visit(page, `secrets?prefix=${FOLDER}ruled/`);
  await awaitRow(page, "env Secret managed");
  await awaitRow(page, "copy Secret 1");
  await link(page, "db").click();
  for (const text of [/^failed$/, /^rejected$/, "Version 1 (a) still works"]) await status.getByText(text).waitFor();
  assert.doesNotMatch(await status.innerText(), /revoked/);
  await awaitRow(page, "password managed");
  await inspect(page, "rotation-status");

  await confirm(page, "Remove password", "Remove key");
  await page.locator("input:invalid:focus").waitFor();
  await button(page, "Cancel").click();
  await button(page, "Reveal").click();
  await button(page, "Edit").click();
  const generate = button(page.getByRole("group", { name: "Entry 2" }), "Generate");
  await generate.waitFor();
  assert.equal(await page.getByLabel("anyway").count(), 0);
  await generate.click();
  await page.getByLabel("anyway").check();
  await button(page, "Save").click();
  await page.getByText("This affects keys that a rotation rule manages").waitFor();
  await status.getByText("Not tested since the last change").waitFor();
  await call("secrets/rotation", { path, force: true });
});

/** With the blast radius of a blocked reader of `shared` on the page. @param {Page} page */
async function checkRotationPlan(page) {
  const rule = { target: "db", keys: ["password"], userKey: "user", length: 32 };
  const secrets = { managed: '{"password":"shared-1"}', bystander: '{"password":"unread","host":"shared-1"}' };
  for (const [name, data] of Object.entries(secrets)) {
    await put(FOLDER + name, data);
    await call("secrets/rotation", { path: FOLDER + name, rule });
  }
  const incident = page.url();
  await open("shared");
  await button(page, "Delete").click();
  await page.getByText("They work until you revoke them").waitFor();
  await button(page, "Cancel").click();

  await page.goto(incident);
  await link(panel(page, "Left to rotate"), `${FOLDER}bystander`).waitFor();
  await button(page, "Rotate exposed secrets").click();
  await awaitRow(page, /managed rotate change password at target db.* breaks these copies.*bystander#host/);
  await awaitRow(page, /bystander skip .* exposed keys: host/);
  await inspect(page, "rotation-plan");
  // No controller runs, so a request that is sent must fail at once.
  await call("secrets/rotation", { path: `${FOLDER}managed` });
  await button(page.getByRole("dialog"), "Rotate").click();
  await page.getByText(`Not rotated: ${FOLDER}managed: the secret has no rotation rule`).waitFor();
  assert.match(await call("secrets/metadata/read", { path: `${FOLDER}bystander` }), /"requested":0/);
  for (const name of Object.keys(secrets)) await call("secrets/delete", { path: FOLDER + name, all: true });
}

test("a reader is offered no changes, and can be blocked and unblocked", async () => {
  const { page: bob, problems, requests } = await signIn("bob");
  await visit(bob, `secrets?prefix=${FOLDER}`);
  await link(bob, "shared").waitFor();
  assert.deepEqual(await bob.getByRole("navigation", { name: "Main" }).getByRole("link").allInnerTexts(), ["Secrets"]);
  assert.equal(await link(bob, "New secret").count(), 0);
  await link(bob, "shared").click();
  await button(bob, "Reveal").click();
  await bob.getByText("shared-1").waitFor();
  const offered = await bob.locator("main").getByRole("button").allTextContents();
  assert.deepEqual(offered, ["View", "Compare and promote", "Hide", "Copy password"]);
  assert.deepEqual(
    requests.filter((path) => path.startsWith("/v1/audit/")),
    [],
  );

  const { page } = admin;
  await visit(page, "issuers?tenant=daily");
  await awaitRow(page, /^pilot .* sub = pat/);
  await awaitRow(page, /^ops .* read/);
  await button(page, "Block a login").click();
  await page.getByLabel("Value of the 'sub' claim").fill("bob");
  await button(page, "Block").click();
  await button(page, "Unblock bob").waitFor();
  await page.getByText(/Incident 1 has \d unresolved item/).waitFor();
  await inspect(page, "issuers");
  await assert.rejects(call("acl/capabilities", {}, await tokenOf(bob)), /invalid token/);

  await link(page, "What it knows (bob)").click();
  await link(panel(page, "Left to rotate"), `${FOLDER}shared`).waitFor();
  assert.equal(await page.getByRole("table").count(), 1);
  await button(page, "Rotate exposed secrets").click();
  await awaitRow(page, /shared skip .*has no rotation rule/);
  assert.equal(await button(page.getByRole("dialog"), "Rotate").count(), 0);
  await button(page, "Close").click();
  await page.setViewportSize({ width: 375, height: 700 });
  await inspect(page, "incident-phone");
  const state = await page.getByText("still current").boundingBox();
  assert.ok(state && state.x + state.width <= 375);
  await page.setViewportSize({ width: 1360, height: 860 });
  await checkRotationPlan(page);
  await visit(page, "issuers?tenant=daily");
  await confirm(page, "Unblock bob", "Unblock");
  await page.getByText("No login is blocked").waitFor();
  await page.getByText("This login is exposed again in incident 1").waitFor();

  await button(bob, "Sign out").click();
  await button(bob, "Sign in with sso").waitFor();
  await inspect(bob, "sign-in-buttons");
  assert.deepEqual(problems, []);
  await bob.close();
});

test("an editor undoes the deletion of a folder or a secret in one dialog", async () => {
  for (const name of ["db", "mail/smtp", "retired", "rewritten"]) await put(`${FOLDER}team/${name}`, '{"v":"1"}');
  await call("acl/policy", {
    name: "team",
    spiffeidPattern: "^spiffe://spike\\.ist/tenant/daily/people/bea$",
    pathPattern: `^${FOLDER}team/.*$`,
    permissions: ["read", "list", "put", "delete", "undelete"],
  });
  await call("secrets/delete", { path: `${FOLDER}team/retired` });
  spike("secret", "delete", "-r", `${FOLDER}team`, "--yes");
  await put(`${FOLDER}team/rewritten`, '{"v":"2"}');
  const { page, problems } = await signIn("bea");
  const dialog = page.getByRole("dialog");

  await button(page, "Undo a deletion").click();
  await awaitRow(page, /rewritten Skip: changed again/);
  await inspect(page, "undo-deletion");
  await button(dialog, "Undelete 2 secrets").click();
  await dialog.waitFor({ state: "detached" });
  await page.getByText("Restored 2 secrets").waitFor();
  assert.equal(await stored("team/mail/smtp"), '{"v":"1"}');
  assert.equal(await stored("team/rewritten"), '{"v":"2"}');
  await assert.rejects(stored("team/retired"));

  await button(page, "Undo a deletion").click();
  await awaitRow(page, /db Already restored/);
  await dialog.getByLabel("Deletion", { exact: true }).selectOption({ index: 1 });
  await button(dialog, "Undelete 1 secret").click();
  await dialog.waitFor({ state: "detached" });
  assert.equal(await stored("team/retired"), '{"v":"1"}');

  await call("acl/policy?action=delete", { id: "team" });
  assert.deepEqual(problems, []);
  await page.context().close();
});

test("an editor survives the end of its session", async () => {
  const { page, problems } = await signIn("pat", "pilot");
  await visit(page, "incident?actor=spiffe://spike.ist/tenant/daily/people/bob");
  await page.getByText("only a superuser can change a system policy").waitFor();

  await visit(page, `secret?path=${FOLDER}shared`);
  await button(page, "Change password").click();
  await page.getByLabel("New value").fill("typed-before-expiry");
  await call("acl/logout", {}, await tokenOf(page));
  await button(page, "Save").click();
  await link(page, "Sign in again").waitFor();
  await page.keyboard.press("Escape");
  await inspect(page, "session-ended");
  await link(page, "Sign in again").click();
  await page.getByText("Saved as version 2").waitFor();
  assert.equal(await stored("shared"), '{"password":"typed-before-expiry"}');

  const policy = { name: "own", spiffeidPattern: "^spiffe://spike\\.ist/own$", pathPattern: `^${FOLDER}own$` };
  await call("acl/policy", { ...policy, permissions: ["read"] }, await tokenOf(page));
  assert.deepEqual(problems, []);
});

test("a superuser lists a tenant's policies", async () => {
  const { page } = admin;
  await link(page, "Tenants").click();
  await link(page, "List the policies of daily").click();
  await awaitRow(page, /^own /);
  assert.equal(await page.locator("tbody tr").count(), 1);
  assert.equal(await link(page, "New policy").count(), 0);
});
