// Every form that changes something, for dialogs.test.mjs.
import { button, call, link, put } from "./harness.mjs";
import { signJwt } from "./jwt.mjs";

/**
 * @typedef {import("playwright-core").Page} Page
 * @typedef {{ name: string, folder: string, path: string, id?: string, token?: string }} Fixture
 *   A name of its own, and a secret with the versions 1 and 2 in a folder of its own.
 *
 * @typedef {object} Case
 * @property {string} name
 * @property {string[]} roles Those that are offered the form. The first is tested with every condition.
 * @property {(at: Fixture) => Promise<string>} [prepare] Returns the route; by default that of the secret.
 * @property {string[] | ((at: Fixture) => string[])} openers
 * @property {(page: Page, at: Fixture) => Promise<unknown>} [fill]
 * @property {string} submit
 * @property {RegExp} write The request that makes the change.
 * @property {(at: Fixture) => Promise<boolean>} isApplied Exactly once, where the server can tell.
 * @property {(at: Fixture) => Promise<unknown>} [afterWrite]
 * @property {(at: Fixture) => Promise<unknown>} [collide] A colleague's change that the form would replace.
 * @property {boolean} [isBatch] Whether it goes on after a failure, and lists that in its result.
 * @property {RegExp} [conflict] What the form then shows; by default the colleague's version.
 */

export const TENANT = "forms";
export const COLLEAGUE = "tenant/forms/people/eli";

const ADMINISTRATORS = ["superuser", "pilot"];
const OWNERS = [...ADMINISTRATORS, "owner"];
const EDITORS = [...OWNERS, "editor"];

/** Returns a token. @param {string} sub */
export async function logIn(sub, role = "default") {
  const jwt = await signJwt({ iss: "https://forms.example.org", sub });
  return String(JSON.parse(await call("acl/login", { tenant: TENANT, issuer: "sso", role, jwt })).token);
}

/** @param {string} target @param {object} request */
async function json(target, request) {
  let response = JSON.parse(await call(target, request));
  while (response.next) response = JSON.parse(await call(target, { ...request, after: response.next }));
  return response;
}

/** @param {Promise<unknown>} request */
const fails = (request) =>
  request.then(
    () => false,
    () => true,
  );
/** @param {{ path: string }} at */
const metadata = ({ path }) => json("secrets/metadata/read", { path });
/** @param {number} version */
const hasVersion = (version) => async (/** @type {Fixture} */ at) => (await metadata(at)).currentVersion === version;
/** @param {Fixture} at */
const scan = ({ id }) => json("audit/incidents?action=get", { id });
/** @param {Fixture} at */
const isGranted = async ({ folder, name }) =>
  (await call("acl/access?action=list", { path: folder })).includes(`sso:${name}`);

/** @param {{ path: string }} at */
export async function changePassword({ path }) {
  await call("secrets/write", { path, patch: true, values: { password: "by-eli" } }, await logIn("eli"));
}

/** @param {Fixture} at @param {string} subject */
async function openIncident(at, subject, tenant = TENANT) {
  at.id = (await json("audit/incidents", { subject, tenant })).id;
  return `incidents?id=${at.id}`;
}

/** @param {Fixture} at */
async function addRule({ path }) {
  await call("secrets/rotation", { path, rule: { keys: ["password"], userKey: "username", length: 32 } });
}

/** Stands in for the rotation controller. @param {Fixture} at */
async function finishRotation({ path }) {
  if ((await metadata({ path })).currentVersion > 2) return;
  const { rotation } = await json("secrets/rotation?action=report", { path, event: "start", version: 2 });
  await put(path, JSON.stringify({ password: crypto.randomUUID() }));
  await call("secrets/rotation?action=report", { path, event: "finish", id: rotation.id, version: 3 });
}

/** @param {Record<string, string>} texts By label. */
const typing = (texts) => async (/** @type {Page} */ page) => {
  for (const [label, text] of Object.entries(texts)) await page.getByLabel(label).last().fill(text);
};

const VALUES = { roles: EDITORS, write: /secrets\/(json\/)?write/, isApplied: hasVersion(3), collide: changePassword };
const ROTATION = {
  submit: "Rotate",
  write: /action=rotate/,
  afterWrite: finishRotation,
  isApplied: async (/** @type {Fixture} */ at) => (await metadata(at)).rotation.requested === 1,
};
const BLOCK = {
  roles: ADMINISTRATORS,
  submit: "Block",
  write: /issuers\?action=block/,
  isApplied: (/** @type {Fixture} */ at) => fails(logIn(at.name)),
};

/** @type {Case[]} */
export const CASES = [
  {
    ...VALUES,
    name: "change-key",
    openers: ["Change password"],
    fill: typing({ "New value": "mine" }),
    submit: "Save",
  },
  {
    ...VALUES,
    name: "add-key",
    openers: ["Add key"],
    fill: typing({ Key: "host", "New value": "db" }),
    submit: "Save",
    collide: undefined,
  },
  { ...VALUES, name: "remove-key", openers: ["Remove password"], submit: "Remove key" },
  { ...VALUES, name: "edit", openers: ["Reveal", "Edit"], fill: typing({ Value: "mine" }), submit: "Save" },
  { ...VALUES, name: "roll-back", openers: ["Roll back to version 1"], submit: "Roll back" },
  {
    ...VALUES,
    name: "import",
    openers: ["Import .env"],
    fill: async (page) => {
      await page
        .getByLabel(".env file")
        .last()
        .setInputFiles({ name: ".env", mimeType: "", buffer: Buffer.from("password=mine") });
      await page.getByText("replaced").waitFor();
    },
    submit: "Import",
  },
  {
    ...VALUES,
    name: "new-secret",
    prepare: async ({ folder }) => `secrets?prefix=${folder}`,
    openers: ["New secret"],
    fill: async (page, { path }) => {
      await page.getByRole("heading", { name: "New secret" }).waitFor();
      await typing({ Path: `${path}2`, Key: "k", Value: "v" })(page);
    },
    submit: "Save",
    isApplied: async (at) => hasVersion(1)({ ...at, path: `${at.path}2` }).catch(() => false),
    collide: ({ path }) => put(`${path}2`, "{}"),
    conflict: /already exists/,
  },
  {
    ...VALUES,
    name: "renew",
    roles: OWNERS,
    prepare: async ({ path }) => {
      await call("secrets/typed/write", { path, attributes: { type: "raw", expirationDate: "2020-01-01T00:00:00Z" } });
      return `secret?path=${path}`;
    },
    openers: ["Reveal and edit"],
    fill: typing({ "Valid until": "2099-01-02T03:04:05", Value: "mine" }),
    submit: "Save",
    write: /typed\/write/,
    collide: async ({ path }) => call("secrets/write", { path, values: { password: "by-eli" } }, await logIn("eli")),
  },
  {
    ...VALUES,
    name: "delete",
    openers: ["Delete"],
    submit: "Delete secret",
    write: /secrets\/delete/,
    isApplied: hasVersion(0),
  },
  {
    ...VALUES,
    name: "delete-version",
    openers: ["Delete version 2"],
    submit: "Delete version",
    write: /secrets\/delete/,
    isApplied: hasVersion(0),
  },
  {
    ...VALUES,
    name: "undelete",
    prepare: ({ path }) => call("secrets/delete", { path, all: true }).then(() => `secret?path=${path}`),
    openers: ["Undelete"],
    submit: "Undelete",
    write: /undelete/,
    isApplied: hasVersion(2),
    collide: async ({ path }) => call("secrets/write", { path, values: { password: "by-eli" } }, await logIn("eli")),
  },
  {
    ...VALUES,
    name: "move",
    openers: ["Move"],
    fill: (page, { path }) => page.getByLabel("New path").fill(`${path}2`),
    submit: "Move secret",
    isApplied: hasVersion(0),
  },
  {
    ...VALUES,
    name: "promote",
    prepare: ({ path }) => put(`${path}2`, '{"password":"staged"}').then(() => `secret?path=${path}2`),
    openers: ["Compare and promote"],
    fill: async (page, { path }) => {
      await page.getByLabel("Destination").fill(path);
      await button(page, "Compare").click();
      const choice = page.getByLabel("Replace password");
      await choice.or(page.getByText("Read-only")).waitFor();
      if (await choice.count()) await choice.check();
    },
    submit: "Copy 1 key",
    conflict: /was expected; compare again/,
  },
  {
    name: "undo",
    roles: EDITORS,
    prepare: ({ path, folder }) => call("secrets/delete", { path, all: true }).then(() => `secrets?prefix=${folder}`),
    openers: ["Undo a deletion"],
    submit: "Undelete 1 secret",
    write: /undelete/,
    isApplied: hasVersion(2),
    collide: ({ path }) => put(path, "{}"),
    conflict: /have changed since the preview/,
  },
  {
    name: "metadata",
    roles: OWNERS,
    openers: ["Edit metadata"],
    fill: typing({ Labels: "app=mine" }),
    submit: "Save",
    write: /typed\/write/,
    isApplied: async (at) => (await metadata(at)).secret.attributes.labels?.app === "mine",
    collide: ({ path }) => call("secrets/typed/write", { path, attributes: { type: "raw", labels: { app: "eli" } } }),
    conflict: /changed the labels to 'app=eli'/,
  },
  {
    name: "settings",
    roles: OWNERS,
    openers: ["Edit settings"],
    fill: typing({ Lifetime: "30d" }),
    submit: "Save",
    write: /metadata\/write/,
    isApplied: async (at) => (await metadata(at)).settings.deleteVersionAfter === "720h0m0s",
    collide: ({ path }) => call("secrets/metadata/write", { path, deleteVersionAfter: "99h" }),
    conflict: /changed the lifetime to '99h/,
  },
  {
    name: "rule",
    roles: OWNERS,
    openers: ["Add rotation rule"],
    fill: typing({ "Keys to rotate": "password", Length: "40" }),
    submit: "Add rule",
    write: /secrets\/rotation$/,
    isApplied: async (at) => (await metadata(at)).rotation?.rule.length === 40,
    collide: addRule,
    conflict: /has a rule now/,
  },
  {
    ...ROTATION,
    name: "rotate",
    roles: OWNERS,
    prepare: (at) => addRule(at).then(() => `secret?path=${at.path}`),
    openers: ["Rotate now"],
  },
  {
    name: "grant",
    roles: ADMINISTRATORS,
    prepare: async ({ folder }) => `path-access?prefix=${folder}`,
    openers: ["Give access"],
    fill: (page, { name }) => page.getByRole("dialog").getByLabel("Who").fill(`tenants/forms/sso:${name}`),
    submit: "Give access",
    write: /acl\/access$/,
    isApplied: isGranted,
  },
  {
    name: "revoke",
    roles: ADMINISTRATORS,
    prepare: async ({ folder, name }) => {
      await call("acl/access", { subject: `tenants/forms/sso:${name}`, path: folder, level: "reader" });
      return `path-access?prefix=${folder}`;
    },
    openers: ({ name, folder }) => [`Remove tenants/forms/sso:${name} from ${folder}`],
    submit: "Remove access",
    write: /action=revoke/,
    isApplied: async (at) => !(await isGranted(at)),
  },
  {
    name: "policy",
    roles: ADMINISTRATORS,
    prepare: async () => "policies",
    openers: ["New policy"],
    fill: async (page, { name, path }) => {
      await page.getByRole("heading", { name: "New policy" }).waitFor();
      await typing({ Name: name, Identities: `^spiffe://spike\\.ist/tenant/forms/${name}$`, Paths: `^${path}$` })(page);
      await page.getByLabel("read", { exact: true }).check();
      await button(page, "Simulate change").click();
    },
    submit: "Save policy",
    write: /acl\/policy$/,
    isApplied: async ({ name, path }) => (await call("acl/access?action=list", { path })).includes(`"${name}"`),
  },
  {
    name: "start-access",
    roles: ["reader"],
    prepare: async ({ folder }) => {
      const timeLimit = { onDemandSeconds: 600 };
      await call("acl/limited-access", {
        subject: "tenants/forms/sso:reader",
        path: folder,
        level: "editor",
        timeLimit,
      });
      return `secrets?prefix=${folder}`;
    },
    openers: ({ folder }) => [`Start editor of ${folder}`],
    fill: typing({ Reason: "on call" }),
    submit: "Start access",
    write: /action=start/,
    isApplied: async ({ path }) =>
      (await call("acl/capabilities", { path }, await logIn("reader"))).includes("secret put"),
  },
  {
    ...BLOCK,
    name: "block",
    prepare: async () => `issuers?tenant=${TENANT}`,
    openers: ["Block a login"],
    fill: (page, { name }) => page.getByLabel("Value of the").fill(name),
  },
  {
    name: "unblock",
    roles: ADMINISTRATORS,
    prepare: ({ name }) =>
      call("acl/issuers?action=block", { tenant: TENANT, issuer: "sso", subject: name }).then(
        () => `issuers?tenant=${TENANT}`,
      ),
    openers: ({ name }) => [`Unblock ${name}`],
    submit: "Unblock",
    write: /action=unblock/,
    isApplied: async ({ name }) => !(await fails(logIn(name))),
  },
  {
    name: "open-incident",
    roles: ADMINISTRATORS,
    openers: ["Open an incident"],
    fill: typing({ Reason: "in a log" }),
    submit: "Open",
    write: /audit\/incidents$/,
    isApplied: async ({ path }) =>
      JSON.stringify(await json("audit/incidents?action=list", {})).split(`"${path}"`).length === 2,
  },
  {
    ...BLOCK,
    name: "incident-block",
    prepare: (at) => logIn(at.name).then(() => openIncident(at, `tenants/forms/sso:${at.name}`)),
    openers: ["Block the login"],
  },
  {
    name: "block-id",
    roles: ["superuser"],
    prepare: (at) => openIncident(at, `spiffe://spike.ist/workload/${at.name}`, ""),
    openers: ["Block the SPIFFE ID"],
    submit: "Block",
    write: /blocked-ids/,
    isApplied: async ({ name }) => (await call("acl/blocked-ids?action=list", {})).includes(`workload/${name}"`),
  },
  {
    name: "revoke-token",
    roles: ADMINISTRATORS,
    prepare: async (at) => {
      at.token = await logIn(at.name);
      const value = Buffer.from(at.token).toString("base64");
      return `incidents?id=${(await json("audit/incidents?action=value", { tenant: TENANT, value })).id}`;
    },
    openers: ["Revoke the token"],
    submit: "Revoke",
    write: /revoke-accessor/,
    isApplied: ({ token }) => fails(call("acl/capabilities", {}, token)),
  },
  {
    name: "accept-risk",
    roles: ADMINISTRATORS,
    prepare: (at) => openIncident(at, at.path),
    openers: ["Accept risk credential password"],
    fill: (page) => typing({ Reason: "a test key" })(page).then(() => page.getByLabel("I accept").check()),
    submit: "Accept the risk",
    write: /incidents\?action=resolve/,
    isApplied: async (at) => JSON.stringify(await scan(at)).includes("a test key"),
  },
  {
    name: "mark",
    roles: ADMINISTRATORS,
    prepare: (at) => openIncident(at, at.path),
    openers: ["Select credential password", "Mark as not secret"],
    fill: typing({ Reason: "a public demo" }),
    submit: "Mark",
    write: /metadata\/write/,
    isApplied: async (at) => Boolean((await metadata(at)).settings.nonSecretKeys),
  },
  {
    name: "mark-settings",
    roles: ADMINISTRATORS,
    prepare: (at) =>
      put(`${at.folder}site`, `{"company":"Acme ${at.name}"}`).then(() => openIncident(at, `${at.folder}site`)),
    openers: ["Mark all as not secret"],
    submit: "Mark",
    write: /metadata\/write/,
    isApplied: async ({ folder }) => Boolean((await metadata({ path: `${folder}site` })).settings.nonSecretKeys),
  },
  {
    name: "discard-incident",
    roles: ADMINISTRATORS,
    prepare: (at) => openIncident(at, `tenants/forms/sso:${at.name}`),
    openers: ["Discard incident"],
    fill: typing({ Reason: "a typing error" }),
    submit: "Discard",
    write: /action=discard/,
    isApplied: async (at) => Boolean((await scan(at)).incident.discarded),
  },
  {
    ...ROTATION,
    name: "rotate-exposed",
    isBatch: true,
    roles: ADMINISTRATORS,
    prepare: (at) => addRule(at).then(() => openIncident(at, at.path)),
    openers: ["Rotate exposed secrets"],
  },
  {
    ...ROTATION,
    name: "rotate-row",
    isBatch: true,
    roles: ADMINISTRATORS,
    prepare: (at) => addRule(at).then(() => openIncident(at, at.path)),
    openers: ["Rotate credential password"],
  },
  {
    name: "replace",
    roles: ADMINISTRATORS,
    prepare: (at) => openIncident(at, at.path),
    openers: ["Replace credential password"],
    fill: typing({ "New value": "Hn3cB7sDe6Gj5UaF" }),
    submit: "Replace",
    write: /secrets\/json\/write/,
    isApplied: hasVersion(3),
    collide: changePassword,
    conflict: /Nothing was changed|already has a different new value/,
  },
  {
    name: "update-copies",
    roles: ADMINISTRATORS,
    prepare: async (at) => {
      const { password } = (await json("secrets/json/read", { path: at.path })).data;
      await put(`${at.folder}copy`, JSON.stringify({ password }));
      await addRule(at);
      const route = await openIncident(at, at.folder);
      await scan(at);
      await call("secrets/rotation?action=rotate", { path: at.path, revoke: true });
      await finishRotation(at);
      return route;
    },
    openers: ["Update copies credential password"],
    fill: (page) => page.getByLabel("/copy#password").check(),
    submit: "Update",
    write: /secrets\/json\/write/,
    isApplied: (at) => hasVersion(2)({ ...at, path: `${at.folder}copy` }),
  },
  {
    name: "close-incident",
    roles: ADMINISTRATORS,
    prepare: async (at) => {
      const route = await openIncident(at, at.path);
      const { items, scanned } = await scan(at);
      const ids = items.map((/** @type {{ id: string }} */ item) => item.id);
      await call("audit/incidents?action=resolve", {
        id: at.id,
        items: ids,
        reason: "test",
        seen: scanned,
        force: true,
      });
      return route;
    },
    openers: ["Close incident"],
    fill: typing({ Conclusion: "harmless" }),
    submit: "Close",
    write: /action=close/,
    isApplied: async (at) => Boolean((await scan(at)).incident.closed),
  },
];

/** @param {Page} page @param {string} name */
export function control(page, name) {
  return button(page, name)
    .or(link(page, name))
    .or(page.getByRole("checkbox", { name, exact: true }));
}
