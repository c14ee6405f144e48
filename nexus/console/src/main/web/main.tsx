import { render } from "preact";
import { Heading } from "./components/layout";
import { announceOutcome, Loading } from "./components/states";
import { applyTheme } from "./components/theme";
import { api } from "./lib/api";
import { ApiError, currentToken, onInvalidToken } from "./lib/http";
import { currentRoute } from "./lib/route";
import { type Config, forget, forwardRenewal, resume } from "./lib/session";
import { escapeInvisibleCharacters } from "./lib/text";
import { guardNavigation } from "./lib/unsaved";
import { SignInPage } from "./pages/sign-in";
import { Shell } from "./shell";

const LOGOUT_TIMEOUT_MILLIS = 10_000;

escapeInvisibleCharacters();
applyTheme();
guardNavigation();
// A new link to the same port changes only the fragment.
addEventListener("hashchange", () => currentRoute().params.token && location.reload());
// A page from the browser's history can be older than the tab's session.
addEventListener("pageshow", (event) => event.persisted && location.reload());

const root = document.body.appendChild(document.createElement("div"));
const config: Config = await (await fetch("config.json")).json();

function showSignIn(error?: unknown): void {
  render(<SignInPage config={config} error={error} />, root);
}

function showWaiting(text: string): void {
  render(
    <main>
      <Loading>{text}</Loading>
    </main>,
    root,
  );
}

async function revoke(token: string): Promise<Error | undefined> {
  try {
    await api.logout({}, { token, signal: AbortSignal.timeout(LOGOUT_TIMEOUT_MILLIS) });
  } catch (cause) {
    if (cause instanceof ApiError && cause.isInvalidToken) return undefined;
    return new Error(
      `you are signed out here, but the token stays valid until it expires: ${(cause as Error).message}`,
    );
  }
  return undefined;
}

async function signOut(): Promise<void> {
  const token = currentToken();
  forget(config, token);
  showWaiting("Signing out…");
  showSignIn(config.login === "oidc" ? await revoke(token) : undefined);
}

function onIgnoredLogin({ message }: Error): void {
  announceOutcome({ title: "Your earlier session continues", warnings: [`the new login failed: ${message}`] });
}

// Until the caller is known there is no input to keep. Then SessionGuard takes over.
onInvalidToken(async (message) => {
  forget(config, currentToken());
  showSignIn(new Error(config.login === "link" ? message : "your session has expired or was revoked"));
});

try {
  if (forwardRenewal()) {
    render(
      <main class="entry panel">
        <Heading title="Return to your other tab" />
        <p>You can close this one.</p>
      </main>,
      root,
    );
    close();
  } else {
    showWaiting("Signing in…");
    if (await resume(config, onIgnoredLogin)) render(<Shell config={config} onSignOut={signOut} />, root);
    else showSignIn();
  }
} catch (error) {
  showSignIn(error);
}
