package io.spike.cli.auth;

import io.spike.api.Issuer;
import io.spike.api.IssuerRequest;
import io.spike.api.IssuerRole;
import io.spike.api.IssuersAnswer;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Fetches trusted JWT issuers from the cluster, and finds or replaces their roles, for the {@code spike auth} commands.
 */
final class IssuerLookup {

  private IssuerLookup() {}

  static Optional<Issuer> find(SpikeClient client, String tenant, String name) {
    return lookUp(client, tenant, name).map(response -> response.issuers().getFirst());
  }

  static Issuer get(SpikeClient client, String tenant, String name) throws CommandException {
    return getWithWarnings(client, tenant, name).issuers().getFirst();
  }

  /** The issuer with its warnings. */
  static IssuersAnswer getWithWarnings(SpikeClient client, String tenant, String name) throws CommandException {
    return lookUp(client, tenant, name).orElseThrow(() -> new CommandException(ExitCode.NOT_FOUND,
        "there is no issuer '" + name + "'" + (tenant.isEmpty() ? "" : " in tenant '" + tenant + "'")
            + "; see 'spike auth issuer list', and use --tenant for a tenant's issuer."));
  }

  private static Optional<IssuersAnswer> lookUp(SpikeClient client, String tenant, String name) {
    try {
      return Optional.of(client.call(AuthEndpoints.GET_ISSUER, IssuerRequest.extended(tenant, name)));
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND)
        return Optional.empty();
      throw e;
    }
  }

  static IssuerRole requireRole(Issuer issuer, String name) throws CommandException {
    return issuer.findRole(name)
        .orElseThrow(() -> new CommandException(ExitCode.NOT_FOUND,
            "issuer '" + issuer.name() + "' has no role '" + name + "'; see 'spike auth issuer get'."));
  }

  static List<IssuerRole> rolesExcept(Issuer issuer, String name) {
    return issuer.roles().stream().filter(role -> !role.name().equals(name)).toList();
  }

  /** Adds the role, or replaces the one of its name. */
  static Issuer withRole(Issuer issuer, IssuerRole role) {
    return issuer.with(Stream.concat(rolesExcept(issuer, role.name()).stream(), Stream.of(role)).toList(), 0);
  }

  static void printWarnings(Console console, IssuersAnswer response) {
    if (response.warnings() != null)
      response.warnings().forEach(warning -> console.notice("warning: " + warning.text()));
  }
}
