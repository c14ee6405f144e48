import { Form, Input } from "../components/forms";
import { Heading } from "../components/layout";
import { Failure, Loading } from "../components/states";
import { useAction } from "../lib/action";
import { type Params, useRoute } from "../lib/route";
import { type Choice, type Config, recentChoices, SIGN_IN_PAGE, startLogin } from "../lib/session";

function toChoice({ tenant = "", issuer = "", role = "" }: Params): Choice {
  return { tenant: tenant.trim(), issuer: issuer.trim(), role: role.trim() };
}

function label({ tenant, issuer, role }: Choice): string {
  return `Sign in with ${issuer}${tenant && ` of tenant ${tenant}`}${role && ` as ${role}`}`;
}

/** `error` is why the last session or login ended. */
export function SignInPage({ config, error }: { config: Config; error?: unknown }) {
  const action = useAction();
  return (
    <main class="entry panel">
      <Heading title="Sign in to SPIKE" />
      <Failure error={action.error ?? error} />
      {action.busy && <Loading>Contacting the identity provider…</Loading>}
      {config.login === "link" ? (
        <p>
          Run <code>spike ui</code> and open the link that it prints.
        </p>
      ) : (
        <Choices issuers={config.issuer} signIn={(choice) => action.run(() => startLogin(choice))} />
      )}
    </main>
  );
}

/** An anonymous visitor learns only the issuers that the operator has listed. */
function Choices({ issuers, signIn }: { issuers: string; signIn(choice: Choice): void }) {
  const { page, params } = useRoute();
  const listed = issuers ? issuers.split(",").map((issuer) => toChoice({ issuer })) : [];
  const linked = page === SIGN_IN_PAGE && params.issuer ? [toChoice(params)] : [];
  const choices = new Map([...linked, ...listed, ...recentChoices()].map((choice) => [label(choice), choice]));
  return (
    <>
      {[...choices].map(([text, choice], index) => (
        <button key={text} type="button" class={index === 0 ? "primary" : ""} onClick={() => signIn(choice)}>
          {text}
        </button>
      ))}
      <details open={choices.size === 0}>
        <summary>Choose a role, tenant or issuer</summary>
        <Form class="stack" onSubmit={(values) => signIn(toChoice(values))}>
          <Input label="Issuer" name="issuer" required defaultValue={listed[0]?.issuer} />
          <Input label="Role (optional)" name="role" placeholder="default" />
          <Input label="Tenant (only for a tenant's issuer)" name="tenant" />
          <button type="submit">Sign in</button>
        </Form>
      </details>
    </>
  );
}
