// A leak investigation: a superuser through `spike ui`, and a tenant's auditor through OpenID Connect at Nexus.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import {
  awaitTile,
  button,
  call,
  inspect,
  launchBrowser,
  link,
  openTab,
  panel,
  put,
  settled,
  spike,
  spikeAs,
  startProxy,
  variable,
} from "./harness.mjs";

const PAYMENTS = "spiffe://spike.ist/workload/payments";
const SHOP = "spiffe://spike.ist/workload/shop";
const DB = "tenants/acme/db/creds";
const CANARY = "canary-7f3a";
const MARKUP = `<img src=x onerror=alert(1)>"'&amp;`;
const HOSTILE_PATH = `tenants/globex/${MARKUP}#?%41 \u202egnp.exe`;
const TYPED = `{"2":12345678901234567890,"1":"a\\r\\nb","__proto__":{"x":[1.0,"},"]},${JSON.stringify(MARKUP)}:"</pre><script>alert(2)</script>"}`;

/** @type {import("playwright-core").Browser} */
let browser;
/** @type {Awaited<ReturnType<typeof startProxy>>} */
let proxy;
/** @type {Awaited<ReturnType<typeof openTab>>} */
let admin;

/** @param {string} name @param {string} id @param {string} paths */
function allow(name, id, paths) {
  const spiffeidPattern = `^${id.replaceAll(".", "\\.")}$`;
  return call("acl/policy", { name, spiffeidPattern, pathPattern: paths, permissions: ["read"] });
}

/** @param {import("playwright-core").Page} page */
async function verifiedProof(page) {
  const [download] = await Promise.all([page.waitForEvent("download"), button(page, "Download proof").click()]);
  return spike("audit", "verify", await download.path(), "--log-key", spike("audit", "key").trim());
}

before(async () => {
  spike("tenant", "create", "acme", "--limit", "secrets=4", "--limit", "bytes=1048576");
  await put(DB, `{"user":"app","password":"${CANARY}"}`);
  await put("tenants/acme/stripe/api-key", '{"key":"sk-1"}');
  await put("tenants/acme/smtp", '{"password":"mail-1"}');
  await put(HOSTILE_PATH, TYPED);
  await Promise.all(Array.from({ length: 60 }, (_, i) => put(`tenants/globex/many/${100 + i}`, '{"k":"v"}')));
  await allow("payments", PAYMENTS, "^tenants/acme/.*$");
  await allow("shop", SHOP, "^tenants/acme/db/.*$");
  await allow(MARKUP, SHOP, "^tenants/globex/<script>$");
  for (const path of [DB, "tenants/acme/stripe/api-key", "tenants/acme/smtp"]) spikeAs(PAYMENTS, "secret", "get", path);
  spikeAs(SHOP, "secret", "get", DB);
  await put("tenants/acme/smtp", '{"password":"mail-2"}');
  const issuer = ["--tenant", "acme", "--issuer", variable("CONSOLE_TEST_PROVIDER"), "--client-id", "console"];
  spike("auth", "issuer", "create", "sso", ...issuer, "--spiffe-id", "/tenant/acme/people/{sub}");
  // With a second provider in the cluster, the tenant's needs a mix-up defense.
  const company = ["--issuer", "https://sso.example.org", "--jwks-url", `${variable("CONSOLE_TEST_PROVIDER")}/jwks`];
  spike("auth", "issuer", "create", "company", ...company, "--client-id", "spike");
  const auditor = ["--spiffe-id", "/spike/pilot/scope/tenants/acme/role/auditor", "--bound-claim", "sub=ann"];
  spike("auth", "role", "put", "sso", "auditor", "--tenant", "acme", ...auditor);
  browser = await launchBrowser();
  proxy = await startProxy();
  admin = await openTab(browser, proxy.link, "light");
});

after(async () => {
  proxy?.stop();
  await browser?.close();
});

test("the link opens the secrets, and works only once", async () => {
  const { page } = admin;
  await link(page, "tenants/").waitFor();
  await inspect(page, "start");
  await link(page, "Cluster").click();
  await panel(page, "Nodes").getByText("zone-1").waitFor();
  await page.getByText(/^Accepted: .*no-backup/).click();
  await page.getByText("Set SPIKE_NEXUS_BACKUP_TARGET").waitFor();
  await inspect(page, "cluster");
  assert.doesNotMatch(page.url(), /token/);

  const other = await openTab(browser, proxy.link, "light");
  await other.page.getByText("already been used").waitFor();
  await other.page.close();
});

test("the readers of a leaked secret lead to the blast radius, without reading a value", async () => {
  const { page, requests } = admin;
  for (const name of ["Secrets", "tenants/", "acme/", "db/", "creds"]) await link(page, name).press("Enter");
  await link(panel(page, "Who read it"), SHOP).waitFor();
  await inspect(page, "secret");
  await link(panel(page, "Who read it"), PAYMENTS).click();
  await awaitTile(page, "Secrets exposed", "3");
  await awaitTile(page, "Left to rotate", "2");
  await inspect(page, "exposure");
  assert.ok(!requests.includes("/v1/secrets/json/read"));
});

test("a policy is simulated before it is deleted", async () => {
  const { page } = admin;
  await link(page, "policy payments version 1").click();
  await link(page, "payments").waitFor();
  await link(page, "Policies").click();
  await link(page, MARKUP).waitFor();
  await inspect(page, "policies");
  await link(page, "payments").click();
  await button(page, "Simulate deletion").click();
  await page.getByRole("row", { name: `loses access ${PAYMENTS} secret get ${DB}` }).waitFor();
  await inspect(page, "policy");
  await button(page, "Delete policy").click();
  await link(page, "shop").waitFor();
  assert.throws(() => spikeAs(PAYMENTS, "secret", "get", DB), { status: 3 });

  await link(page, "New policy").click();
  await page.getByLabel("Name", { exact: true }).fill("loose");
  await page.getByLabel("Identities").fill("spiffe://spike\\.ist/workload/web$");
  await page.getByLabel("Paths").fill("^tenants/acme/(smtp|prod/db)$");
  await page.getByLabel("Exclusions").fill("/prod/\n");
  await page.getByLabel("read", { exact: true }).check();
  await button(page, "Simulate change").click();
  await page.getByText("Likely mistake: unanchored").waitFor();
  await button(page, "Save policy").click();
  await page.getByText("except /prod/").waitFor();
  await link(page, "loose").click();
  assert.equal(await page.getByLabel("Exclusions").inputValue(), "/prod/");
});

test("a reveal is audited, and an edit uses check-and-set", async () => {
  const { page } = admin;
  await link(page, "Exposure").click();
  await link(panel(page, "Rotation debt"), DB).waitFor();
  await inspect(page, "rotation-debt");
  await link(page, DB).click();
  await button(page, "Reveal").click();
  await page.getByText(CANARY).waitFor();
  await button(page, "Edit").press("Enter");
  await page.locator("input:focus").waitFor();
  await button(page.getByRole("group", { name: "Entry 2" }), "Generate").click();
  await put(DB, `{"user":"app","password":"${CANARY}","port":5432}`);
  await button(page, "Save").click();
  await page.getByText("and added 'port'").waitFor();
  await inspect(page, "secret-edit");
  await button(page, "Save").click();
  await page.getByText("Saved as version 3").waitFor();
  assert.notEqual(spike("secret", "get", DB, "password").trim(), CANARY);
  assert.match(await call("secrets/json/read", { path: DB }), /"port":5432/);
  await panel(page, "Who read it")
    .getByRole("row", { name: /role\/superuser Read .*v1/ })
    .waitFor();

  await link(panel(page, "Who read it"), PAYMENTS).click();
  await awaitTile(page, "Left to rotate", "1");
  await page.getByLabel("All keys").check();
  await button(page, "Investigate").click();
  await link(panel(page, "Left to rotate"), DB).waitFor();
  await page.getByLabel("Keys that are not secret").fill("user");
  await page.keyboard.press("Enter");
  await awaitTile(page, "Left to rotate", "1");

  // Submitting the same form again shows the current state.
  await put("tenants/acme/smtp", '{"password":"mail-1"}');
  await page.keyboard.press("Enter");
  await awaitTile(page, "Left to rotate", "2");
  await put("tenants/acme/smtp", '{"password":"mail-3"}');
});

test("hostile names stay text, and values keep their types through an edit and a rollback", async () => {
  const { page } = admin;
  const stored = () => spike("secret", "get", HOSTILE_PATH, "-f", "json");
  const original = stored();
  await link(page, "Secrets").click();
  await page.getByLabel("Words in path or key names").fill("ONERROR");
  await page.keyboard.press("Enter");
  await link(page, HOSTILE_PATH.replace("\u202e", "\\u{202e}")).click();
  await button(page, "Reveal").click();
  await page.getByText("12345678901234567890").waitFor();
  await inspect(page, "secret-hostile");
  await button(page, "Edit").click();
  await button(page, "Save").click();
  await page.getByText("Saved as version 2").waitFor();
  assert.equal(stored(), original);

  await put(HOSTILE_PATH, "{}");
  await page.reload();
  await button(page, "Roll back to version 1").click();
  await inspect(page, "rollback");
  await button(page.getByRole("dialog"), "Roll back").click();
  await page.getByText("Saved as version 4").waitFor();
  assert.equal(stored(), original);
});

test("an identity without records is shown as unknown", async () => {
  const { page } = admin;
  const before = page.url();
  await page.goto(`${before.split("#")[0]}#/incident?actor=${PAYMENTS}-typo`);
  await page.getByText("Unknown identity").waitFor();
  assert.equal(await page.getByText("Left to rotate").count(), 0);
  await page.goto(before);
});

test("lists are paged, and a secret can be created", async () => {
  const { page } = admin;
  await link(page, "globex").click();
  await link(page, "many/").click();
  await link(page, "149").waitFor();
  assert.equal(await page.locator("tbody tr").count(), 50);
  await button(page, "Next").click();
  await link(page, "159").waitFor();
  await inspect(page, "secrets");
  await link(page, "New secret").click();
  await page.getByLabel("Path", { exact: true }).fill("tenants/globex/new");
  await page.getByLabel("Key").fill("k");
  await page.getByLabel("Value").fill("v");
  await inspect(page, "secret-new");
  await button(page, "Save").click();
  await panel(page, "Values of version 1").waitFor();
  await link(page, "Tenants").click();
  await page.getByRole("row", { name: "acme active 3 of 4" }).waitFor();
  await inspect(page, "tenants");
});

test("an expired secret is marked, and can be given a new version and date", async () => {
  const { page } = admin;
  const path = "tenants/globex/expired";
  await put(path, '{"user":"app","password":"old"}');
  spike("secret", "metadata", "put", path, "--label", "app=shop", "--expiration-date", "2020-01-02T03:04:05Z");
  await page.goto(new URL(`#/secret?path=${path}`, page.url()).href);
  await panel(page, "Versions")
    .getByRole("row", { name: /^1 expired .* 2020-01-02 03:04:05/ })
    .waitFor();
  await button(page, "Reveal and edit").click();
  await page.getByRole("group", { name: "Entry 2" }).getByLabel("Value").fill("new");
  await button(page, "Save").click();
  await page.getByText("would already be expired").waitFor();
  await inspect(page, "secret-expired");
  await page.getByLabel("Valid until (UTC)").fill("2099-01-02T03:04:05");
  await button(page, "Save").click();
  await panel(page, "Versions")
    .getByRole("row", { name: /^2 current .* 2099-01-02 03:04:05/ })
    .waitFor();
  await panel(page, "Metadata").getByText("shop").waitFor();
  assert.equal(spike("secret", "get", path), "password: new\nuser: app\n");
});

test("spaces in an existing path are visible, and a new path cannot have them", async () => {
  const { page } = admin;
  const time = "2026-01-01T00:00:00Z";
  const body = JSON.stringify({ path: " tenants/x ", version: 1, createdTime: time, secretCreatedTime: time });
  const headers = { Authorization: `Bearer ${variable("VAULT_TOKEN")}` };
  const imported = await fetch(`${variable("VAULT_ADDR")}/v1/operator/import`, { method: "POST", headers, body });
  assert.equal(imported.status, 200, await imported.text());
  await link(page, "Secrets").click();
  await link(page, "␣tenants/").press("Enter");
  await link(page, "x␣").click();
  await page.getByRole("heading", { name: "␣tenants/x␣" }).waitFor();

  await link(page, "␣tenants").click();
  await link(page, "New secret").click();
  await page.getByRole("heading", { name: "New secret" }).waitFor();
  await page.getByLabel("Key").fill("k");
  await button(page, "Save").click();
  await page.getByText("end with a name").waitFor();
  await page.getByLabel("Path", { exact: true }).fill(" tenants/y");
  await button(page, "Save").click();
  await page.getByText("must not have white space").waitFor();
});

test("an earlier state can be viewed", async () => {
  const { page } = admin;
  await page.goto(new URL(`#/audit?path=${DB}&operation=secret+put`, page.url()).href);
  await panel(page, "Timeline").getByText("4 requests").waitFor();
  await button(page, "Details").last().click();
  await link(page, "View the store at this position").click();
  await link(panel(page, "Who could read it"), "spiffe://spike.ist/spike/pilot/role/superuser").waitFor();
  await button(panel(page, "Values of version 1"), "Reveal").click();
  await page.getByText(CANARY).waitFor();
  assert.equal(await button(page, "Edit").count(), 0);
  await inspect(page, "secret-as-of");
  await link(page, "Return to the present").click();
  await panel(page, "Values of version 3").waitFor();
  assert.equal(await page.getByText(CANARY).count(), 0);
});

test("a tenant's auditor signs in, investigates that tenant only, and downloads a proof", async () => {
  const console = `${variable("VAULT_ADDR")}/ui/`;
  const { page, problems } = await openTab(browser, `${console}#/incident?actor=${PAYMENTS}&ignore=user`, "dark");
  await page.getByText("Choose a role, tenant or issuer").click();
  await page.getByLabel("Role").fill("auditor");
  await page.getByLabel("Tenant").fill("acme");
  await inspect(page, "sign-in");
  await button(page, "Sign in").click();
  await page.locator("[name=login]").fill("ann");
  await page.locator("[name=password]").fill("any");
  await button(page, "Sign-in").click();
  await button(page, "Continue").click();
  // Texts are not searched for an auditor.
  await awaitTile(page, "Left to rotate", "≥ 1");
  await inspect(page, "auditor-incident");

  await link(panel(page, "Left to rotate"), "tenants/acme/stripe/api-key").click();
  await page.getByText("You may not read the values").waitFor();
  await link(page, "Secrets").click();
  await link(page, DB).waitFor();
  await inspect(page, "auditor-secrets");
  await link(page, "Audit").click();
  await link(panel(page, "Records"), DB).waitFor();
  await inspect(page, "auditor-audit");
  assert.doesNotMatch(await page.locator("main").innerText(), /globex/);

  await page.getByLabel("Identity").fill(PAYMENTS);
  await page.getByLabel("Path", { exact: true }).fill("tenants/acme/smtp");
  await button(page, "Apply").click();
  await panel(page, "Timeline").getByText("1 request,").waitFor();
  await settled(page);
  await button(page, "Details").click();
  assert.match(await verifiedProof(page), /secret get +tenants\/acme\/smtp +\S+\/payments/);
  await button(page, "Close").click();

  await page.getByLabel("Path", { exact: true }).fill("");
  await page.getByLabel("Outcome").selectOption("denied");
  await button(page, "Apply").click();
  await page.reload();
  await page.locator(".bars a").first().click();
  await page.waitForURL(/outcome=denied&since=/);
  await settled(page);
  await button(page, "Details").click();
  await inspect(page, "auditor-record");
  assert.match(await verifiedProof(page), /payments/);
  await link(page, "Why was this denied?").click();
  await page.getByText("No policy allows read").waitFor();
  await inspect(page, "auditor-why");
  // Only a superuser sees the system policy that was deleted.
  await admin.page.goto(new URL(new URL(page.url()).hash, admin.page.url()).href);
  await admin.page.getByText("had allowed it, until").waitFor();
  await inspect(admin.page, "why");

  await page.goto(`${console}#/cluster`);
  await page.getByText("Access denied").waitFor();
  await inspect(page, "auditor-denied");
  assert.equal((await page.request.get(console.replace("localhost", "127.0.0.1"))).status(), 421);
  const foreign = { headers: { Origin: "https://example.org" } };
  assert.equal((await fetch(`${variable("VAULT_ADDR")}/v1/sys/health`, foreign)).status, 403);
  const token = await page.evaluate(() => sessionStorage.getItem("spike.token"));
  await button(page, "Sign out").click();
  await button(page, "Sign in with sso of tenant acme as auditor").waitFor();
  const headers = { Authorization: `Bearer ${token}` };
  assert.equal((await fetch(`${variable("VAULT_ADDR")}/v1/acl/whoami`, { headers })).status, 401);
  assert.deepEqual(problems, []);
});

test("a sealed tenant and a sealed cluster are reported", async () => {
  const { page, problems } = admin;
  spike("tenant", "seal", "acme");
  await page.goto(new URL(`#/secret?path=${DB}`, page.url()).href);
  await page.getByText("The tenant is sealed").waitFor();
  await link(page, "Audit").click();
  await panel(page, "Records").getByText("These results are incomplete").waitFor();
  await inspect(page, "audit-incomplete");
  await page.goto(new URL("#/secrets?contains=db", page.url()).href);
  await page.getByText("Tenant acme is sealed or suspended").waitFor();
  await link(page, "Access").click();
  await page.getByText("Others may have access too").waitFor();
  await page.getByRole("row", { name: /Policy loose .* Unknown/ }).waitFor();
  assert.equal(await page.getByText("No use recorded").count(), 0);

  await link(page, "Cluster").click();
  await panel(page, "Open incidents").getByText("These results are incomplete").waitFor();

  spike("operator", "seal", "--yes");
  await link(page, "Cluster").click();
  await page.reload();
  await page.getByText("The cluster is sealed", { exact: true }).waitFor();
  await page.getByText(/^nexus-1.*: sealed by an operator/).waitFor();
  await awaitTile(page, "Keepers with a shard", "Unknown");
  await inspect(page, "cluster-sealed");
  await link(page, "Secrets").click();
  await page.getByText(/^The cluster has \d+ problem/).waitFor();
  assert.equal(await link(page, "New secret").count(), 0);

  spike("operator", "unseal");
  await link(page, "tenants/").waitFor();
  await page.getByText("The cluster is sealed", { exact: true }).first().waitFor({ state: "detached" });
  await link(page, "New secret").waitFor();
  assert.deepEqual(problems, []);
});
