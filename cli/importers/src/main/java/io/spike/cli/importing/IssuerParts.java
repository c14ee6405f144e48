package io.spike.cli.importing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.AppRoleSettings;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.output.Renderer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The parts of an issuer that an import compares and records separately. Their texts are a stored format. */
final class IssuerParts {
  private IssuerParts() {}

  /** The provider that it trusts. Audiences are left to the roles, each of which binds its own. */
  static String trust(Issuer issuer) {
    return String.join("\n", issuer.type(), issuer.issuer(), issuer.discoveryUrl(), issuer.jwksUrl(), issuer.keys(),
        issuer.caBundle(),
        issuer.subjectClaim(), issuer.clientId(), json(new TreeMap<>(issuer.boundClaims())))
        + (issuer.allowMissingIss() ? "\nallowMissingIss" : "");
  }

  /** Whom a role admits, and as what. */
  static String identity(IssuerRole role) {
    AppRoleSettings settings = role.appRoleOrDefaults();
    return json(List.of(role.spiffeId(), new TreeMap<>(role.boundClaims()), role.groupsClaim(), settings.roleId(),
        settings.secretIdTtlSeconds(), settings.secretIdUses(), settings.boundCidrs()));
  }

  static String content(IssuerRole role) {
    return identity(role)
        + json(List.of(role.tokenType(), role.ttlSeconds(), role.maxTtlSeconds(), role.groupsFilter()));
  }

  static Issuer withoutRole(Issuer issuer, String name) {
    return issuer.toBuilder().roles(issuer.roles().stream().filter(role -> !role.name().equals(name)).toList()).build();
  }

  /** Adds or replaces roles, and adds their audiences. */
  static Issuer withRoles(Issuer issuer, List<IssuerRole> roles) {
    Map<String, IssuerRole> byName = new TreeMap<>();
    Stream.concat(issuer.roles().stream(), roles.stream()).forEach(role -> byName.put(role.name(), role));
    Stream<String> bound = roles.stream()
        .flatMap(role -> role.boundClaims().getOrDefault(ClaimRole.AUDIENCE, List.of()).stream());
    return issuer.toBuilder().roles(List.copyOf(byName.values()))
        .audiences(Stream.of(issuer.audiences().stream(), Stream.of(issuer.clientId()), bound).flatMap(each -> each)
            .filter(each -> !each.isEmpty()).distinct().toList())
        .build();
  }

  /** {@code stored} with the trust of {@code wanted}. A client secret is never kept for another provider or client. */
  static Issuer withTrust(Issuer stored, Issuer wanted) throws CommandException {
    if (!stored.clientSecret().isEmpty() && !wanted.clientId().isEmpty()
        && !(stored.discoveryUrl().equals(wanted.discoveryUrl()) && stored.clientId().equals(wanted.clientId())))
      throw new CommandException(ExitCode.CONFLICT,
          "its client secret is for another client; use 'spike auth issuer update'");
    return withRoles(wanted.toBuilder().audiences(stored.audiences()).roles(stored.roles()).blocks(stored.blocks())
        .clientSecretPublic(stored.clientSecretPublic() && !wanted.clientId().isEmpty()).build(), List.of());
  }

  private static String json(Object document) {
    return new String(Renderer.json(document), UTF_8);
  }
}
