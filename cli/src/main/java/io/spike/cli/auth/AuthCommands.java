package io.spike.cli.auth;

import io.spike.cli.command.CommandTable;

/** The {@code spike auth} commands. */
public final class AuthCommands {

  private AuthCommands() {}

  public static CommandTable table() {
    return new CommandTable()
        .withEveryday("issuer", "role", "block", "unblock")
        .add("block", () -> new LoginBlocking(true))
        .add("unblock", () -> new LoginBlocking(false))
        .add("blocked-ids", () -> new BlockedIdList())
        .add("revoke-tokens", () -> new RevokeTokens())
        .group("issuer", () -> new CommandTable()
            .add("create", () -> new IssuerCreate())
            .add("update", () -> new IssuerUpdate())
            .add("apply", () -> new IssuerApply())
            .add("get", () -> new IssuerGet())
            .add("list", () -> new IssuerList())
            .add("delete", () -> new IssuerDelete()))
        .group("role", () -> new CommandTable()
            .add("put", () -> new RolePut())
            .add("update", () -> new RoleUpdate())
            .add("delete", () -> new RoleDelete()))
        .group("secret-id", () -> new CommandTable()
            .add("create", () -> new SecretIdCreate())
            .add("list", () -> new SecretIdList())
            .add("revoke", () -> new SecretIdRevoke()));
  }
}
