package io.spike.cli.auth;

import io.spike.api.Issuer;
import io.spike.api.IssuerRequest;
import io.spike.api.IssuerRole;
import io.spike.api.PutIssuerRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Reads and replaces issuers for the commands of this package. */
final class IssuerCalls {

  private IssuerCalls() {}

  static Optional<Issuer> find(SpikeClient client, String tenant, String name) {
    try {
      return Optional.of(client.call(AuthEndpoints.GET_ISSUER, new IssuerRequest(tenant, name)).issuers().getFirst());
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND)
        return Optional.empty();
      throw e;
    }
  }

  static Issuer get(SpikeClient client, String tenant, String name) throws CommandException {
    return find(client, tenant, name).orElseThrow(() -> new CommandException(ExitCode.NOT_FOUND,
        "there is no issuer '" + name + "'" + (tenant.isEmpty() ? "" : " in tenant '" + tenant + "'")
            + "; see 'spike auth issuer list', and use --tenant for a tenant's issuer."));
  }

  /** @param expected the version to replace, 0 to create the issuer */
  static Issuer put(SpikeClient client, Issuer wanted, long expected) throws CommandException {
    try {
      return client.call(AuthEndpoints.PUT_ISSUER, new PutIssuerRequest(wanted, OptionalLong.of(expected))).issuers()
          .getFirst();
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND)
        throw new CommandException(ExitCode.NOT_FOUND,
            "the issuer's tenant does not exist; create it with 'spike tenant create'.");
      if (e.currentVersion().isEmpty())
        throw e;
      throw new CommandException(ExitCode.CONFLICT, "issuer '" + wanted.name() + "' " + (expected == 0
          ? "already exists; change it with 'spike auth issuer update'."
          : "was changed by someone else just now; run the command again."));
    }
  }

  /** Replaces {@code old}, and says which tokens that revoked. */
  static void replace(SpikeClient client, Console console, Issuer old, Issuer wanted) throws CommandException {
    Issuer now = put(client, wanted, old.version());
    console.out()
        .println("Issuer '" + now.name() + (now.version() == old.version() ? "' is unchanged." : "' updated."));
    List<String> revoked = old.roles().stream()
        .filter(was -> now.roles().stream().noneMatch(role -> role.id() == was.id())).map(IssuerRole::name).toList();
    if (!revoked.isEmpty())
      console.out().println("Existing tokens of these roles are no longer valid: " + String.join(", ", revoked));
  }
}
