import { api } from "./api";
import { authenticate } from "./http";
import { currentRoute } from "./route";

export type Config = { login: "link" } | { login: "oidc"; issuer: string };

export interface Choice {
  tenant: string;
  issuer: string;
  role: string;
}

interface PendingLogin extends Choice {
  state: string;
  codeVerifier: string;
  provider: string;
  returnTo: string;
}

const TOKEN = "spike.token";
const PENDING = "spike.login";

/** A link's session ends with its proxy, so all tabs may share it. A cluster's token stays in its tab. */
function storage(config: Config): Storage {
  return config.login === "link" ? localStorage : sessionStorage;
}

/** Finishes a login that the URL belongs to. Returns whether there is a token, which requests then use. */
export async function resume(config: Config, onEnded: (message: string) => void): Promise<boolean> {
  const fresh = await (config.login === "link" ? redeemLink() : redeemCode());
  if (fresh) storage(config).setItem(TOKEN, fresh);
  const token = storage(config).getItem(TOKEN) ?? "";
  authenticate(token, (message) => {
    // Another tab may have stored the token of a restarted proxy.
    if (storage(config).getItem(TOKEN) === token) forget(config);
    onEnded(message);
  });
  return token !== "";
}

export function forget(config: Config): void {
  storage(config).removeItem(TOKEN);
  authenticate("", () => {});
}

async function redeemLink(): Promise<string | undefined> {
  const { token } = currentRoute().params;
  if (!token) return undefined;
  history.replaceState(null, "", location.pathname);
  const response = await fetch("session", { method: "POST", headers: { Authorization: `Bearer ${token}` } });
  if (response.ok) return response.text();
  // Only the browser that used the link has this proxy's session.
  const headers = { Authorization: `Bearer ${localStorage.getItem(TOKEN)}` };
  if ((await fetch("/v1/acl/whoami", { headers })).status !== 401) return undefined;
  throw new Error("this link has already been used. If that was not you, stop the command that printed it");
}

/** Leaves the console for the provider's sign-in page. */
export async function startLogin(choice: Choice): Promise<void> {
  const state = random();
  const codeVerifier = random();
  const codeChallenge = base64url(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(codeVerifier)));
  const { url, issuer } = await api.authorize({ tenant: choice.tenant, issuer: choice.issuer, state, codeChallenge });
  const pending: PendingLogin = { ...choice, state, codeVerifier, provider: issuer, returnTo: location.hash };
  sessionStorage.setItem(PENDING, JSON.stringify(pending));
  location.assign(url);
}

async function redeemCode(): Promise<string | undefined> {
  const redirect = new URLSearchParams(location.search);
  if (!redirect.has("state")) return undefined;
  const pending: PendingLogin | null = JSON.parse(sessionStorage.getItem(PENDING) ?? "null");
  sessionStorage.removeItem(PENDING);
  // A provider can have a redirect URI of its own next to the console's.
  const redirectPath = location.pathname;
  history.replaceState(null, "", `./${pending?.returnTo ?? ""}`);
  // RFC 9207: a code from another provider must not be sent to this one.
  if (pending?.state !== redirect.get("state") || redirect.getAll("iss").some((iss) => iss !== pending.provider)) {
    throw new Error("the provider's response does not belong to a login from this tab; sign in again");
  }
  const code = redirect.get("code");
  if (!code) {
    throw new Error(`the identity provider reported: ${redirect.get("error_description") ?? redirect.get("error")}`);
  }
  const { tenant, issuer, role, codeVerifier } = pending;
  const iss = redirect.get("iss") ?? "";
  return (await api.login({ tenant, issuer, role, code, codeVerifier, iss, redirectPath })).token;
}

/** 256 random bits. */
export function random(): string {
  return base64url(crypto.getRandomValues(new Uint8Array(32)).buffer);
}

function base64url(bytes: ArrayBuffer): string {
  const base64 = btoa(String.fromCharCode(...new Uint8Array(bytes)));
  return base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
