// Runs the setup of docs/guides/people.md against the Keycloak and the cluster that KeycloakIT has started.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { after, before, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { awaitTile, button, launchBrowser, link, openTab, panel, spike, startProxy, variable } from "./harness.mjs";

const KEYCLOAK = variable("CONSOLE_TEST_PROVIDER");
const LAUNCHER = variable("CONSOLE_TEST_LAUNCHER");
const HOME = variable("CONSOLE_TEST_DATA");
const NEXUS = variable("VAULT_ADDR");
const SECRET = "s3cret~with+symbols:%";
const PERSON = { ...process.env, SPIKE_CONFIG: `${HOME}/config.json` };
const browser = await launchBrowser();

/** @param {string} method @param {string} path @param {object} [body] */
async function administer(method, path, body) {
  const form = new URLSearchParams({
    grant_type: "password",
    client_id: "admin-cli",
    username: "admin",
    password: "admin",
  });
  const login = await fetch(`${KEYCLOAK}/realms/master/protocol/openid-connect/token`, { method: "POST", body: form });
  const headers = { Authorization: `Bearer ${(await login.json()).access_token}`, "Content-Type": "application/json" };
  const response = await fetch(`${KEYCLOAK}/admin/realms${path}`, { method, headers, body: JSON.stringify(body) });
  assert.ok(response.ok, await response.text());
}

/** @param {string} clientId @param {string} [secret] */
function client(clientId, secret) {
  const config = { "claim.name": "groups", "full.path": "false", "id.token.claim": "true" };
  return {
    clientId,
    secret,
    publicClient: !secret,
    redirectUris: ["http://127.0.0.1/callback", `${NEXUS}/ui/`],
    attributes: { "pkce.code.challenge.method": "S256", "oauth2.device.authorization.grant.enabled": "true" },
    protocolMappers: [
      { name: "groups", protocol: "openid-connect", protocolMapper: "oidc-group-membership-mapper", config },
    ],
  };
}

/** @param {string} id */
function user(id) {
  return {
    id,
    username: id,
    enabled: true,
    firstName: id,
    lastName: "Lee",
    email: `${id}@example.org`,
    emailVerified: true,
    groups: ["/pay", "/web"],
    credentials: [{ type: "password", value: "password" }],
  };
}

/** @param {import("playwright-core").Page} page */
async function signIn(page, name = "ann") {
  await page.locator("#username").fill(name);
  await page.locator("#password").fill("password");
  await page.locator("#kc-login").click();
}

/** @param {"browser" | "device"} flow */
async function logIn(flow) {
  const cluster = ["--context", "ann", "--addr", NEXUS, "--ca-bundle", variable("VAULT_CACERT"), "--issuer", "sso"];
  const flags = flow === "device" ? ["--device"] : ["--no-browser", "--callback-port", "0"];
  const child = spawn(LAUNCHER, ["login", ...cluster, ...flags], { env: PERSON });
  const exit = once(child, "exit");
  const lines = [];
  try {
    for await (const line of createInterface(child.stderr)) {
      lines.push(line);
      if (!line.startsWith(`  ${KEYCLOAK}/`)) continue;
      const { page } = await openTab(browser, line.trim(), "light");
      await signIn(page);
      if (flow === "device") await page.locator("[name=accept]").click();
    }
    assert.equal((await exit)[0], 0, lines.join("\n"));
  } finally {
    child.kill();
  }
}

/** @param {string[]} args */
function ann(...args) {
  return execFileSync(LAUNCHER, [...args, "--context", "ann"], { env: PERSON, encoding: "utf8", stdio: "pipe" });
}

async function useConsole() {
  const { page } = await openTab(browser, `${NEXUS}/ui/#/secret?path=tenants/pay/db`, "light");
  await button(page, "Sign in with sso").click();
  await signIn(page);
  await page.getByText("people/ann@example.org").waitFor();
  await page.getByRole("button", { name: "Reveal" }).click();
  await page.getByText("value-of-pay").waitFor();
}

before(async () => {
  // Keycloak listens before it has created its first realm.
  while (!(await fetch(`${KEYCLOAK}/realms/master`)).ok) await setTimeout(500);
  await administer("POST", "", {
    realm: "corp",
    enabled: true,
    oauth2DevicePollingInterval: 1,
    groups: ["pay", "web", "data"].map((name) => ({ id: name, name })),
    clients: [client("spike"), client("confidential", SECRET)],
    users: ["ann", "eve"].map(user),
  });
  for (const team of ["pay", "web", "data"]) spike("secret", "put", `tenants/${team}/db`, `password=value-of-${team}`);
  const [, setup = ""] = readFileSync("../../docs/guides/people.md", "utf8").split(/```(?:yaml)?/);
  const inTenants = setup.replaceAll(", path: ", ", path: tenants/");
  writeFileSync(`${HOME}/people.yaml`, inTenants.replaceAll("https://sso.example.org", `${KEYCLOAK}/realms/corp`));
  writeFileSync(`${HOME}/secret`, SECRET);
  spike("config", "apply", "--yes", "-f", `${HOME}/people.yaml`);
});

after(() => browser.close());

test("one browser login reads the secrets of two teams", async () => {
  await logIn("browser");
  assert.match(ann("whoami"), /sso:pay, sso:web/);
  assert.match(ann("secret", "get", "tenants/pay/db"), /value-of-pay/);
  assert.match(ann("secret", "get", "tenants/web/db"), /value-of-web/);
  assert.throws(() => ann("secret", "get", "tenants/data/db"), { status: 3 });
});

test("the device flow works with PKCE enforced", () => logIn("device"));

test("the console works with a public client", useConsole);

test("a confidential secret works in the browser and the console", async () => {
  const client = ["--client-id", "confidential", "--client-secret-file", `${HOME}/secret`];
  spike("auth", "issuer", "update", "sso", ...client, "--yes");
  await logIn("browser");
  await useConsole();
  await assert.rejects(logIn("device"), /needs a public client/);
});

test("a public secret works in the device flow", async () => {
  spike("auth", "issuer", "update", "sso", "--client-secret-file", `${HOME}/secret`, "--client-secret-public");
  await logIn("device");
});

test("leaving a group creates rotation debt", async () => {
  await administer("DELETE", "/corp/users/ann/groups/web");
  await logIn("browser");
  assert.throws(() => ann("secret", "get", "tenants/web/db"), { status: 3 });
  const debt = spike("audit", "rotation-debt");
  assert.match(debt, /tenants\/web\/db.*people\/ann@example\.org/);
  assert.doesNotMatch(debt, /tenants\/pay/);
});

test("a blocked person cannot use her token or log in again", async () => {
  assert.match(spike("auth", "block", "sso:ann@example.org"), /tenants\/pay\/db/);
  assert.throws(() => ann("secret", "get", "tenants/pay/db"), { status: 3 });
  await assert.rejects(logIn("browser"), /blocked/);
});

test("a leaver's secrets are listed at their current paths until their values change", async (context) => {
  const [kept, source, moved] = ["tenants/pay/card", "tenants/web/cdn", "tenants/data/cdn"];
  for (const path of [kept, source]) spike("secret", "put", path, `key=value-of-${path}`);

  const { page: eve } = await openTab(browser, `${NEXUS}/ui/`, "light");
  await button(eve, "Sign in with sso").click();
  await signIn(eve, "eve");
  for (const path of [kept, source]) {
    for (const name of ["Secrets", ...path.split(/(?<=\/)/)]) await link(eve, name).click();
    await button(eve, "Reveal").click();
    await eve.getByText(`value-of-${path}`).waitFor();
  }

  const proxy = await startProxy();
  context.after(proxy.stop);
  const { page } = await openTab(browser, proxy.link, "light");
  await panel(page, "Contents").waitFor();
  await page.goto(new URL(`#/secret?path=${source}`, page.url()).href);
  await button(page, "Move").click();
  await page.getByLabel("New path").fill(moved);
  await button(page, "Move secret").click();
  await page.getByRole("heading", { name: moved }).waitFor();

  const headers = { Authorization: `Bearer ${await eve.evaluate(() => sessionStorage.getItem("spike.token"))}` };
  const read = async () => (await fetch(`${NEXUS}/v1/secret/data/${kept}`, { headers })).status;
  const isFollower = async () => !(await (await fetch(`${NEXUS}/v1/sys/leader`)).json()).is_self;
  assert.ok(await isFollower());
  assert.equal(await read(), 200);
  spike("auth", "block", "sso:eve@example.org");
  assert.equal(await read(), 403);
  assert.ok(await isFollower());
  await link(eve, "Secrets").click();
  await eve.getByRole("dialog", { name: "Your session has ended" }).waitFor();

  await link(page, "Issuers").click();
  await link(page, "What it knows (eve@example.org)").click();
  /** @param {string[]} paths */
  const expectLeftToRotate = async (...paths) => {
    await awaitTile(page, "Left to rotate", String(paths.length));
    assert.deepEqual((await panel(page, "Left to rotate").getByRole("link").allInnerTexts()).sort(), paths);
  };
  /** @param {string} path */
  const rotate = async (path) => {
    await link(panel(page, "Left to rotate"), path).click();
    await button(page, "Change key").click();
    await button(page, "Generate").click();
    await button(page, "Save").click();
    await page.getByText("Saved as version 2").waitFor();
    await page.goBack();
  };
  await expectLeftToRotate(moved, kept);
  await rotate(kept);
  await expectLeftToRotate(moved);
  await rotate(moved);
  await expectLeftToRotate();
  await page.getByText("Nothing is left to rotate").waitFor();
});
