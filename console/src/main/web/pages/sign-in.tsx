import { Form, Input } from "../components/forms";
import { Heading } from "../components/layout";
import { Failure } from "../components/states";
import { useAction } from "../lib/load";
import type { Params } from "../lib/route";
import { type Choice, type Config, startLogin } from "../lib/session";

const LAST_CHOICE = "spike.choice";

/** `error` is why the last session or login ended. */
export function SignInPage({ config, error }: { config: Config; error?: unknown }) {
  const action = useAction();
  const last: Partial<Choice> = JSON.parse(localStorage.getItem(LAST_CHOICE) ?? "{}");
  const signIn = ({ tenant = "", issuer = "", role = "" }: Params) => {
    localStorage.setItem(LAST_CHOICE, JSON.stringify({ tenant, issuer, role }));
    action.run(() => startLogin({ tenant, issuer, role }));
  };
  return (
    <main class="entry panel">
      <Heading title="Sign in to SPIKE" />
      <Failure error={action.error ?? error} />
      {config.login === "link" ? (
        <p>
          Run <code>spike ui</code> and open the link that it prints.
        </p>
      ) : (
        <Form class="stack" onSubmit={signIn}>
          <Input label="Issuer" name="issuer" required defaultValue={last.issuer ?? config.issuer} />
          <Input label="Role (optional)" name="role" placeholder="default" defaultValue={last.role} />
          <Input label="Tenant (only for a tenant's issuer)" name="tenant" defaultValue={last.tenant} />
          <button type="submit" class="primary" aria-disabled={action.busy}>
            Sign in
          </button>
        </Form>
      )}
    </main>
  );
}
