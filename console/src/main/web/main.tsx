import { render } from "preact";
import { applyTheme } from "./components/theme";
import { api } from "./lib/api";
import { currentRoute } from "./lib/route";
import { type Config, forget, resume } from "./lib/session";
import { escapeInvisibleCharacters } from "./lib/text";
import { SignInPage } from "./pages/sign-in";
import { Shell } from "./shell";

escapeInvisibleCharacters();
applyTheme();
// A new link to the same port changes only the fragment.
addEventListener("hashchange", () => currentRoute().params.token && location.reload());

const root = document.body.appendChild(document.createElement("div"));
const config: Config = await (await fetch("config.json")).json();
const showSignIn = (error?: unknown) => render(<SignInPage config={config} error={error} />, root);

async function signOut(): Promise<void> {
  const error = await api.logout({}).then(
    () => undefined,
    (cause: Error) =>
      new Error(`you are signed out here, but the token stays valid until it expires: ${cause.message}`),
  );
  forget(config);
  showSignIn(error);
}

try {
  const onEnded = (message: string) =>
    showSignIn(new Error(config.login === "link" ? message : "your session has expired or was revoked"));
  if (await resume(config, onEnded)) render(<Shell onSignOut={config.login === "oidc" ? signOut : undefined} />, root);
  else showSignIn();
} catch (error) {
  showSignIn(error);
}
