// An incident from its opening to its report: a superuser through `spike ui`, and a tenant's auditor at Nexus.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import {
  awaitRow,
  awaitTile,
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
import { JWKS, signJwt } from "./jwt.mjs";

/** @typedef {import("playwright-core").Page} Page */

const MARKUP = `<img src=x onerror=alert(1)>"'&amp;é`;
const DB = "tenants/shop/db";
const COPY = "tenants/shop/web/env";
const STRIPE = "tenants/shop/stripe";
const HOSTILE_PATH = `tenants/shop/${MARKUP}#?%41`;
const ISSUER = { tenant: "shop", name: "sso" };
const CHECKLIST = "incidents?id=shop/1";

/** @type {import("playwright-core").Browser} */
let browser;
/** @type {Awaited<ReturnType<typeof startProxy>>} */
let proxy;
/** @type {Awaited<ReturnType<typeof openTab>>} */
let admin;

/** Returns a token. @param {string} sub */
async function logIn(sub, role = "default") {
  const jwt = await signJwt({ iss: "https://shop.example.org", sub });
  return String(JSON.parse(await call("acl/login", { tenant: "shop", issuer: "sso", role, jwt })).token);
}

/** @param {string} path */
async function openSecret(path) {
  await visit(admin.page, `secret?${new URLSearchParams({ path })}`);
  await admin.page.getByRole("heading", { name: path }).waitFor();
  await panel(admin.page, "Who read it").waitFor();
  await settled(admin.page);
}

/** @param {Page} page @param {string} subject @param {string} reason */
async function fillOpening(page, subject, reason) {
  await link(page, "Incidents").click();
  await page.getByRole("heading", { name: "Incidents", exact: true }).waitFor();
  await button(page, "Open an incident").click();
  await page.getByLabel("leaked path").fill(subject);
  await page.getByLabel("Reason").fill(reason);
  await page.getByLabel("Only this tenant").fill("shop");
}

/** @param {Page} page @param {string} section @param {string} summary */
function unfold(page, section, summary) {
  return panel(page, section).getByText(summary, { exact: true }).click();
}

/** @param {Page} page @param {string} name */
async function inspectBothWidths(page, name) {
  for (const width of [390, 1280]) {
    await page.setViewportSize({ width, height: 860 });
    await inspect(page, `${name}-${width}`);
  }
}

before(async () => {
  await put(DB, '{"password":"k3Jx9QmZ2pLw0"}');
  await put(COPY, '{"DATABASE_URL":"postgres://shop:p7Vd4RtY8nBq1@db/shop"}');
  await put(STRIPE, '{"STRIPE_SECRET_KEY":"sk_9fHs2LxP5wTe"}');
  await put(HOSTILE_PATH, '{"password":"z6Gc1MaU7yKr3","port":"6543"}');
  const roles = [
    { name: "default", spiffeId: "/tenant/shop/people/{sub|escape}" },
    { name: "auditor", spiffeId: "/spike/pilot/scope/tenants/shop/role/auditor", boundClaims: { sub: ["ida"] } },
  ];
  await call("acl/issuers", {
    issuer: { ...ISSUER, issuer: "https://shop.example.org", audiences: ["spike"], keys: JWKS, roles },
  });
  const people = {
    spiffeidPattern: "^spiffe://spike\\.ist/tenant/shop/.*$",
    pathPattern: "^tenants/shop/(db|stripe)$",
  };
  await call("acl/policy", { name: "developers", permissions: ["read"], ...people });
  const [ann, bob] = [await logIn("ann@example.org"), await logIn("bob@example.org")];
  await call("secrets/json/read", { path: DB }, bob);
  await put(DB, '{"password":"p7Vd4RtY8nBq1","port":"6543"}');
  for (const token of [ann, bob]) for (const path of [DB, STRIPE]) await call("secrets/json/read", { path }, token);
  await call("audit/incidents?action=preview", { subject: DB }); // Commits the pending audit records.
  [browser, proxy] = await Promise.all([launchBrowser(), startProxy()]);
  admin = await openTab(browser, proxy.link, "light");
  await panel(admin.page, "Contents").waitFor();
});

after(async () => {
  proxy?.stop();
  await browser?.close();
  assert.deepEqual(admin.problems, []);
});

test("readers who still have access expose neither a secret nor its copy", async () => {
  const { page } = admin;
  for (const path of [COPY, DB]) {
    await openSecret(path);
    assert.equal(await panel(page, "Who read it").locator("tbody tr").count(), 2);
    assert.equal(await page.locator("main .bad").count(), 0);
  }
  await awaitRow(page, /bob@example.org Read v2, v1 2 .* policy developers version 1 Yes/);
});

test("an incident about an address appears on the start page and in the exposure reports", async () => {
  const { page } = admin;
  await fillOpening(page, "ann@example.org", "left the company");
  await inspect(page, "incident-open");
  await button(page, "Open").click();
  await awaitRow(page, /exposed password .*web\/ ?env DATABASE_URL.* spike incident replace shop\/1/);
  await panel(page, "Access to end")
    .getByText(/^ann@example.org can log in/)
    .waitFor();
  assert.equal(await panel(page, "Credentials to replace").locator("tbody tr").count(), 2);
  await inspect(page, "incident");
  assert.equal(await button(page, "Close incident").count(), 0);
  await link(page, "Secrets").click();
  await link(panel(page, "Open incidents"), "Incident shop/1").waitFor();
  await link(page, "Cluster").click();
  await panel(page, "Nodes").waitFor();
  await link(panel(page, "Open incidents"), "Incident shop/1").waitFor();
  await inspect(page, "cluster-incidents");

  await visit(page, "incident?actor=ann@example.org");
  await awaitTile(page, "Left to rotate", "3");
  await page.getByText("1 incident is open").waitFor();
  await page.getByText("At least 1 other secret shares only ordinary settings").waitFor();
  await page.getByLabel("All keys").check();
  await button(page, "Investigate").click();
  await awaitTile(page, "Left to rotate", "4");
  await link(page, "Exposure").click();
  await link(panel(page, "Rotation debt"), COPY).waitFor();
  await panel(page, "Exposed access and keys").getByText("login tenants/shop/sso:ann@example.org").waitFor();
  await inspect(page, "exposure-incidents");
});

test("an auditor sees neither changes nor a match inside a text", async () => {
  const { page, problems } = await openTab(browser, `${variable("VAULT_ADDR")}/ui/`, "dark");
  await page.evaluate((token) => sessionStorage.setItem("spike.token", token), await logIn("ida", "auditor"));
  await page.reload();
  await link(panel(page, "Open incidents"), "Incident shop/1").click();
  await page.getByText("was not made for you").first().waitFor();
  await inspect(page, "auditor-checklist");
  assert.deepEqual(await page.locator("main :is(button, input)").allTextContents(), ["Scan again", "Download report"]);
  assert.equal(await link(page, COPY).count(), 0);
  assert.deepEqual(problems, []);
});

test("an exposed secret and its copy have a banner, and only the subject is red", async () => {
  const { page } = admin;
  const checkBanners = async () => {
    for (const path of [COPY, DB]) {
      await openSecret(path);
      await link(page.getByRole("alert"), "Incident shop/1").waitFor();
      assert.match(await page.locator("tr:has(.bad)").innerText(), /ann@example.org/);
    }
  };
  await checkBanners();
  await visit(page, CHECKLIST);
  await button(page, "Rotate exposed secrets").click();
  await page.getByText("Resolve these first: login").waitFor();
  await page.getByText("This rotates 0 of 3 exposed secrets").waitFor();
  await button(page, "Close").click();
  await confirm(page, "Block the login", "Block");
  await panel(page, "Access to end").getByText("1 of 1 resolved").waitFor();
  assert.equal(await panel(page, "Access to end").getByRole("row").count(), 0);
  await unfold(page, "Access to end", "1 resolved");
  await awaitRow(page, "Evidence: the login is blocked");
  await assert.rejects(logIn("ann@example.org"), /blocked/);
  await checkBanners();
  await inspect(page, "secret-exposed");
});

test("items are resolved with a reason, and an exposed one only by accepting its risk", async () => {
  const { page } = admin;
  await put(DB, '{"password":"new-4Tq8Xv2Lm"}');
  await put(COPY, '{"DATABASE_URL":"none"}');
  await visit(page, CHECKLIST);
  await page.getByLabel("Select items").selectOption("All replaced");
  await page.getByLabel("Select credential STRIPE_SECRET_KEY").check();
  await button(page, "Resolve 2 selected").click();
  await page.getByLabel("Reason").fill(MARKUP);
  await button(page, "Accept the risk").click();
  await page.locator("[name=accept]:invalid:focus").check();
  await inspect(page, "incident-resolve");

  // The acceptance must not extend to an item that the dialog shows as replaced.
  await put(DB, '{"password":"p7Vd4RtY8nBq1"}');
  await button(page, "Accept the risk").click();
  await page.getByText(/Item \w+ is still exposed/).waitFor();
  await awaitTile(page, "Exposed", "2");
  await button(page, "Cancel").click();
  await put(DB, '{"password":"new-4Tq8Xv2Lm"}');
  await button(page, "Scan again").click();
  await awaitTile(page, "Exposed", "1");
  await page.getByLabel("Select items").selectOption("All replaced");
  await page.getByLabel("Select gap outside_tenant").check();
  await page.getByRole("button", { name: /^Resolve \d selected/ }).click();
  await page.getByLabel("Reason").fill(MARKUP);
  await button(page, "Resolve").click();
  await unfold(page, "Credentials to replace", "1 resolved");
  await awaitRow(page, `Confirmed: ${MARKUP} spiffe://spike.ist/spike/pilot/role/superuser`);

  await button(page, "Accept risk credential STRIPE_SECRET_KEY").click();
  await page.getByLabel("Reason").fill("a test key");
  await page.getByLabel("I accept").check();
  await button(page, "Accept the risk").click();
  await awaitTile(page, "Accepted risks", "1");
  await awaitTile(page, "Resolved", "3");
  await unfold(page, "Credentials to replace", "1 accepted risk");
  await awaitRow(page, /^accepted risk .* a test key/);
});

test("a closed incident's report is saved unchanged, and verifies", async () => {
  const { page } = admin;
  await confirm(page, "Close incident", "Close");
  await panel(page, "Summary").getByText("closed", { exact: true }).waitFor();
  const [download, response] = await Promise.all([
    page.waitForEvent("download"),
    page.waitForResponse(async (each) => each.url().endsWith("action=report") && !(await each.json()).next),
    button(page, "Download report").click(),
  ]);
  assert.equal(download.suggestedFilename(), "incident-shop-1.html");
  assert.deepEqual(readFileSync(await download.path()), Buffer.from((await response.json()).html));
  assert.match(
    spike("audit", "verify", await download.path(), "--log-key", spike("audit", "key").trim()),
    /closed: 3 resolved, 1 accepted risk/,
  );
  await inspect(page, "incident-closed");

  const report = await page.context().newPage();
  await report.setContent(readFileSync(await download.path(), "utf8"));
  assert.doesNotMatch(await report.content(), /sk_9fHs2LxP5wTe|"length"|"offset"/);
  await awaitRow(report, /STRIPE_SECRET_KEY .* Accepted while still exposed/);
  assert.equal(await report.getByText("the login is blocked").isVisible(), false);
  for (const summary of await report.locator("summary").all()) await summary.click();
  await awaitRow(report, `Confirmed: ${MARKUP}`);
  await inspect(report, "incident-report");
  await report.close();
});

test("a leaked path stays text, and deleting it resolves nothing", async () => {
  const { page } = admin;
  await fillOpening(page, HOSTILE_PATH, MARKUP);
  await page.getByLabel("Since").fill("2020-01-02T03:04:05");
  await button(page, "Open").click();
  await panel(page, "Summary").getByText("2020-01-02 03:04:05").waitFor();
  await page.setViewportSize({ width: 375, height: 700 });
  await inspect(page, "incident-hostile");
  await page.setViewportSize({ width: 1360, height: 860 });
  await link(page, HOSTILE_PATH).click();
  await page.getByText("This secret is exposed").waitFor();
  await button(page, "Delete").click();
  await page.getByRole("dialog").getByText(`about ${HOSTILE_PATH}: leaked in version 1`).waitFor();
  await inspect(page, "secret-exposed-delete");
  await button(page, "Delete secret").click();
  await page.getByText("A leaked value of this secret may still work").waitFor();
  await link(page, "Incidents").click();
  await panel(page, "Open incidents").getByText(MARKUP, { exact: true }).waitFor();
  await link(panel(page, "Closed incidents"), "Incident shop/1").waitFor();
  await inspect(page, "incidents");
});

test("marking rows as not secret never hides an unselected credential", async () => {
  const { page } = admin;
  const ids = "PRICE_ID=price_1Nq7Lw2eZvKYlo2C\nWIDGET=6LcX9aQpAAAAJv3Rk8Tz\nMAPS_API_KEY=pk_8Hd2Wq5ZnB7xLc4V\n";
  await put("tenants/shop/site/env", JSON.stringify({ ".env": ids }));
  await put("tenants/shop/site/mail", '{"WIDGET":"mg_3Fy6Ts9KpD1rGj5M","SMTP_URL":"smtp://u:Qe6S2Mv7Cx4Rb@mail"}');
  await fillOpening(page, "tenants/shop/site/", "");
  await button(page, "Open").click();
  await awaitTile(page, "Exposed", "5");
  await page.getByLabel("Select items").selectOption("All of kind credential");
  await button(page, "Mark as not secret").click();
  await page.getByText(/SMTP_URL.* has no current value with a name of its own/).waitFor();
  await button(page, "Cancel").click();
  for (const box of await page.locator("tr", { hasText: "site/mail" }).getByRole("checkbox").all()) await box.uncheck();
  await button(page, "Mark as not secret").click();
  await awaitRow(page, /^all secrets of tenant shop PRICE_ID$/);
  await awaitRow(page, /^tenants\/ ?shop\/ ?site\/ ?env MAPS_API_KEY, WIDGET$/);
  await button(page, "Mark").click();
  await page.locator("[name=reason]:invalid:focus").fill("all in the page's source");
  await inspectBothWidths(page, "incident-mark");
  await button(page, "Mark").click();
  await awaitTile(page, "Exposed", "2");
  assert.deepEqual(JSON.parse(await call("audit/non-secret-keys?action=get", { tenant: "shop" })).keys, ["PRICE_ID"]);
  await unfold(page, "Credentials to replace", "3 resolved");
  await awaitRow(page, /MAPS_API_KEY .* marked as not secret: all in the page's source/);

  await put("tenants/shop/site/mail", '{"WIDGET":"mg_5Zk8Ua3JhY6tPo1W"}');
  await button(page, "Scan again").click();
  await awaitTile(page, "Replaced", "2");
  await button(page, "Confirm credential WIDGET").click();
  await page.getByLabel("Reason").fill("revoked");
  await button(page, "Resolve").click();
  await awaitTile(page, "Replaced", "1");
});

test("settings are folded until one decision resolves them, and a reopened incident says why", async () => {
  const { page } = admin;
  await put("tenants/shop/look/brand", '{"company":"Acme Corp","currency":"EUR"}');
  await put("tenants/shop/look/scale", '{"replicas":"3","THEME":"dark"}');
  await fillOpening(page, "tenants/shop/look/", "");
  await button(page, "Open").click();
  await awaitTile(page, "Exposed", "2");
  assert.equal(await page.getByRole("row").count(), 0);
  await unfold(page, "Probably settings", "2 to check");
  await awaitRow(page, /exposed company/);
  await inspectBothWidths(page, "incident-settings");
  await button(page, "Mark all as not secret").click();
  await awaitRow(page, /brand company$/);
  await inspectBothWidths(page, "incident-mark-settings");
  await button(page, "Mark").click();
  await panel(page, "Probably settings").getByText("2 of 2 resolved").waitFor();
  await button(page, "Close incident").click();
  await page.getByLabel("Conclusion").fill("only settings");
  await button(page.getByRole("dialog"), "Close").click();
  await panel(page, "Summary").getByText("closed", { exact: true }).waitFor();

  await call("secrets/metadata/write", { path: "tenants/shop/look/brand", secretKeys: ["company"] });
  await button(page, "Scan again").click();
  await panel(page, "Summary").getByText("credential company was exposed again").waitFor();
  await panel(page, "Summary").getByText("only settings").waitFor();
  await inspectBothWidths(page, "incident-reopened");
  await link(page, "Incidents").click();
  await awaitRow(page, /reopened .* Reopened: credential company was exposed again/);
  await inspectBothWidths(page, "incidents-reopened");
});

test("a mistyped subject is a gap, shown once the scan has finished, and can be discarded", async () => {
  const { page } = admin;
  // Real scans are too short here to need a second request.
  const next = "0123456789abcdef";
  await page.route(/incidents\?action=get/, (route) =>
    route.request().postDataJSON().after === next ? route.fallback() : route.fulfill({ json: { items: [], next } }),
  );
  await fillOpening(page, "sso:nobody", "");
  await button(page, "Open").click();
  await page.getByText("No record names the subject: check its spelling").waitFor();
  await page.unroute(/incidents\?action=get/);
  await button(page, "Discard incident").click();
  await page.getByLabel("Reason").fill("meant somebody");
  await inspectBothWidths(page, "incident-discard");
  await button(page, "Discard").click();
  await panel(page, "Summary").getByText("discarded", { exact: true }).waitFor();
  await inspect(page, "incident-discarded");
});

test("a block says so if no incident was stored", async () => {
  const { page } = admin;
  // The block succeeds, but cannot be added to an incident that does not exist.
  await page.route(/issuers\?action=block/, (route) =>
    route.fallback({ postData: { ...route.request().postDataJSON(), incident: "999" } }),
  );
  await visit(page, "issuers?tenant=shop");
  await button(page, "Block a login").click();
  await page.getByLabel("Value of the 'sub' claim").fill("bob@example.org");
  await button(page, "Block").click();
  await page.getByText("No incident was stored").waitFor();
  await button(page, "Unblock bob@example.org").waitFor();
});

test("a leaked token is revoked alone", async () => {
  const { page } = admin;
  const [leaked, other] = [await logIn("eve@example.org"), await logIn("eve@example.org")];
  const opening = { tenant: "shop", reason: "in a log", value: Buffer.from(leaked).toString("base64") };
  let opened = JSON.parse(await call("audit/incidents?action=value", opening));
  while (opened.next) {
    opened = JSON.parse(await call("audit/incidents?action=value", { ...opening, after: opened.next }));
  }
  await visit(page, `incidents?id=${opened.id}`);
  await button(page, "Revoke the token").click();
  await button(page.getByRole("dialog"), "Revoke").click();
  await page.getByText("A leaked token still works").waitFor({ state: "detached" });
  await assert.rejects(call("secrets/json/read", { path: DB }, leaked));
  await call("secrets/json/read", { path: DB }, other);
});
