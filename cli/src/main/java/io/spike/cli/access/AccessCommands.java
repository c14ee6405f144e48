package io.spike.cli.access;

import io.spike.cli.command.CommandTable;

/** The {@code spike access} commands. */
public final class AccessCommands {

  static final String NAMES_HELP = """
      SUBJECT is one of:
        ann@example.org           a person
        group:sso:payments        a team: the group payments of the issuer sso
        serviceaccount:web:shop   a pod: the Kubernetes service account shop in the namespace web
        github:acme/shop          CI: the jobs of the project acme/shop at the issuer github, on any branch
        role:github:deploy        everything that logs in with the role deploy of the issuer github
        approle:web               a login: ISSUER:SUBJECT, or ISSUER:ROLE for AppRole
        person:ann, workload:web  whoever has a certificate with that name
        spiffe://example.org/web  a SPIFFE ID
      Write a tenant's own issuer as tenants/TENANT/ISSUER.

      PATH is a secret (tenants/shop/db), a folder with everything below it (tenants/shop/), or a transit key
      (tenants/shop/transit:orders).""";

  private AccessCommands() {}

  /** Returns the commands in the order that help lists them. */
  public static CommandTable table() {
    return new CommandTable()
        .add("grant", () -> new AccessGrant())
        .add("revoke", () -> new AccessRevoke())
        .add("list", () -> new AccessList())
        .add("start", () -> new AccessStart());
  }
}
