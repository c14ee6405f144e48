import { render } from "preact";
import { Heading } from "./components/layout";
import { applyTheme } from "./components/theme";
import { api } from "./lib/api";
import { ApiError, currentToken, onInvalidToken } from "./lib/http";
import { currentRoute } from "./lib/route";
import { type Config, forget, forwardRenewal, resume } from "./lib/session";
import { escapeInvisibleCharacters } from "./lib/text";
import { SignInPage } from "./pages/sign-in";
import { Shell } from "./shell";

escapeInvisibleCharacters();
applyTheme();
// A new link to the same port changes only the fragment.
addEventListener("hashchange", () => currentRoute().params.token && location.reload());

const root = document.body.appendChild(document.createElement("div"));
const config: Config = await (await fetch("config.json")).json();

function showSignIn(error?: unknown): void {
  render(<SignInPage config={config} error={error} />, root);
}

async function revoke(token: string): Promise<Error | undefined> {
  try {
    await api.logout({}, { token });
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
  const error = config.login === "oidc" ? await revoke(token) : undefined;
  forget(config, token);
  showSignIn(error);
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
  } else if (await resume(config)) {
    render(<Shell config={config} onSignOut={signOut} />, root);
  } else {
    showSignIn();
  }
} catch (error) {
  showSignIn(error);
}
