import { api } from "./api";
import { setToken } from "./http";
import { currentRoute } from "./route";

/** `issuer` lists the issuers that get a button, separated by commas. */
export type Config = { login: "link" } | { login: "oidc"; issuer: string };

export interface Choice {
  tenant: string;
  issuer: string;
  role: string;
}

interface PendingLogin {
  choice: Choice;
  state: string;
  codeVerifier: string;
  provider: string;
  returnTo: string;
}

/** Where the provider has sent the browser. A provider can have a redirect URI of its own next to the console's. */
interface Redirect {
  search: string;
  pathname: string;
}

/** The page of a link that offers one more button: `#/sign-in?issuer=sso&tenant=acme&role=pilot`. */
export const SIGN_IN_PAGE = "sign-in";

const TOKEN = "spike.token";
const PENDING = "spike.login";
const CHOICE = "spike.choice";
const RECENT_CHOICES = "spike.choices";
const MAX_RECENT_CHOICES = 3;
/** Starts the state of a login that another tab waits for, and names the channel to that tab. */
const RENEWAL = "renewal.";
/** A login is anonymous, whatever token the tab still has. */
const ANONYMOUS = { token: "" };

/** A link's session ends with its proxy, so all tabs may share it. A cluster's token stays in its tab. */
function storage(config: Config): Storage {
  return config.login === "link" ? localStorage : sessionStorage;
}

/**
 * Finishes a login that the URL belongs to. Returns the token that requests then use; empty if there is none.
 * A failed login does not end the session that the tab has, and is reported to `onIgnored`.
 */
export async function resume(config: Config, onIgnored: (error: Error) => void): Promise<string> {
  const keepSession = (error: Error) => (sessionStorage.getItem(TOKEN) ? onIgnored(error) : Promise.reject(error));
  const fresh = await (config.login === "link" ? redeemLink() : redeemRedirect().catch(keepSession));
  if (fresh) storage(config).setItem(TOKEN, fresh);
  const token = storage(config).getItem(TOKEN) ?? "";
  setToken(token);
  return token;
}

export function forget(config: Config, token: string): void {
  // Another tab may have stored the token of a restarted proxy.
  if (storage(config).getItem(TOKEN) === token) storage(config).removeItem(TOKEN);
  setToken("");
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

/** The choices that have worked in this browser, newest first. */
export function recentChoices(): Choice[] {
  return JSON.parse(localStorage.getItem(RECENT_CHOICES) ?? "[]");
}

function remember(choice: Choice): void {
  const others = recentChoices().filter((each) => JSON.stringify(each) !== JSON.stringify(choice));
  localStorage.setItem(RECENT_CHOICES, JSON.stringify([choice, ...others].slice(0, MAX_RECENT_CHOICES)));
  sessionStorage.setItem(CHOICE, JSON.stringify(choice));
}

async function prepareLogin(choice: Choice, state: string): Promise<{ url: string; pending: PendingLogin }> {
  const codeVerifier = random();
  const codeChallenge = base64url(await crypto.subtle.digest("SHA-256", new TextEncoder().encode(codeVerifier)));
  const request = { tenant: choice.tenant, issuer: choice.issuer, state, codeChallenge };
  const { url, issuer } = await api.authorize(request, ANONYMOUS);
  const returnTo = currentRoute().page === SIGN_IN_PAGE ? "" : location.hash;
  return { url, pending: { choice, state, codeVerifier, provider: issuer, returnTo } };
}

/** Leaves the console for the provider's sign-in page. */
export async function startLogin(choice: Choice): Promise<void> {
  const { url, pending } = await prepareLogin(choice, random());
  sessionStorage.setItem(PENDING, JSON.stringify(pending));
  location.assign(url);
}

async function redeemRedirect(): Promise<string | undefined> {
  const { search, pathname } = location;
  if (!new URLSearchParams(search).has("state")) return undefined;
  const pending: PendingLogin | null = JSON.parse(sessionStorage.getItem(PENDING) ?? "null");
  sessionStorage.removeItem(PENDING);
  history.replaceState(null, "", `./${pending?.returnTo ?? ""}`);
  return redeemCode(pending, { search, pathname });
}

async function redeemCode(pending: PendingLogin | null, { search, pathname }: Redirect): Promise<string> {
  const redirect = new URLSearchParams(search);
  // RFC 9207: a code from another provider must not be sent to this one.
  if (pending?.state !== redirect.get("state") || redirect.getAll("iss").some((iss) => iss !== pending.provider)) {
    throw new Error("the provider's response does not belong to a login from this tab; sign in again");
  }
  const code = redirect.get("code");
  if (!code) {
    throw new Error(`the identity provider reported: ${redirect.get("error_description") ?? redirect.get("error")}`);
  }
  const { choice, codeVerifier } = pending;
  const iss = redirect.get("iss") ?? "";
  const { token } = await api.login({ ...choice, code, codeVerifier, iss, redirectPath: pathname }, ANONYMOUS);
  remember(choice);
  return token;
}

/**
 * Waits for a new token from a login in another tab, so that this one keeps its unsaved input.
 * `offer` gets the provider's URL for the user to open.
 */
export async function renew(config: Config, signal: AbortSignal, offer: (url: string) => void): Promise<string> {
  if (config.login === "link") {
    return new Promise((resolve) => {
      addEventListener("storage", ({ key, newValue }) => key === TOKEN && newValue && resolve(newValue), { signal });
    });
  }
  const choice: Choice | null = JSON.parse(sessionStorage.getItem(CHOICE) ?? "null");
  if (!choice) throw new Error("this tab does not know how you signed in; sign out, and sign in again");
  const { url, pending } = await prepareLogin(choice, RENEWAL + random());
  const channel = new BroadcastChannel(pending.state);
  signal.addEventListener("abort", () => channel.close());
  offer(url);
  const redirect = await new Promise<Redirect>((resolve) => {
    channel.onmessage = (event) => resolve(event.data);
  });
  const token = await redeemCode(pending, redirect);
  sessionStorage.setItem(TOKEN, token);
  return token;
}

/** Passes the provider's response to the tab that waits in `renew`. Returns whether this tab was opened for that. */
export function forwardRenewal(): boolean {
  const { search, pathname } = location;
  const state = new URLSearchParams(search).get("state");
  if (!state?.startsWith(RENEWAL)) return false;
  history.replaceState(null, "", "./");
  new BroadcastChannel(state).postMessage({ search, pathname } satisfies Redirect);
  return true;
}

/** 256 random bits. */
export function random(): string {
  return base64url(crypto.getRandomValues(new Uint8Array(32)).buffer);
}

function base64url(bytes: ArrayBuffer): string {
  const base64 = btoa(String.fromCharCode(...new Uint8Array(bytes)));
  return base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}
