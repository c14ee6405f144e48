package io.spike.cli.auth;

import io.spike.api.AppRoleSettings;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.IssuersAnswer;
import io.spike.api.text.GoDuration;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import io.spike.client.CallOptions;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The {@code spike auth issuer get} command: shows a trusted JWT issuer and its roles. */
final class IssuerGet extends ClusterVerb {

  IssuerGet() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return ReadArguments
        .addTo(Format.addTo(IssuerFlags.addTenantTo(Command.named("get", "<name>", "Show an issuer and its roles."))));
  }

  @Override
  protected CallOptions options(ParsedArguments parsed, CallOptions common) throws CommandException {
    return ReadArguments.applyTo(parsed, common);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    Format format = Format.of(parsed);
    return client -> {
      IssuersAnswer response = IssuerLookup.getWithWarnings(client, IssuerFlags.tenant(parsed), name);
      Issuer issuer = response.issuers().getFirst();
      new Renderer(console.out(), format).print(document(issuer), () -> print(console.out(), issuer));
      IssuerLookup.printWarnings(console, response);
      return ExitCode.OK;
    };
  }

  static RawJson document(Issuer issuer) {
    return RawJson.of(Codecs.of(Issuer.class).encode(issuer));
  }

  static String keySource(Issuer issuer) {
    if (issuer.isAppRole())
      return "-";
    if (!issuer.keys().isEmpty())
      return "static";
    return issuer.jwksUrl().isEmpty() ? "discovery at " + issuer.discoveryUrl() : issuer.jwksUrl();
  }

  private static void printAppRoles(PrintStream out, Issuer issuer) {
    Table roles = new Table("ROLE", "ROLE ID", "SECRET ID TTL", "SECRET ID USES", "ADDRESSES");
    for (IssuerRole role : issuer.roles()) {
      AppRoleSettings settings = role.appRoleOrDefaults();
      roles.row(role.name(), settings.roleId(),
          settings.secretIdTtlSeconds() == 0 ? "unlimited" : formatTtl(settings.secretIdTtlSeconds()),
          formatUses(settings.secretIdUses()), formatRanges(settings.boundCidrs()));
    }
    out.println();
    roles.print(out);
  }

  static String formatUses(long uses) {
    return uses == 0 ? "unlimited" : Long.toString(uses);
  }

  static String formatRanges(List<String> ranges) {
    return ranges.isEmpty() ? "any" : String.join(",", ranges);
  }

  private static void print(PrintStream out, Issuer issuer) {
    Table settings = new Table("Name:", issuer.name());
    for (String[] row : new String[][]{{"Tenant:", issuer.tenant()}, {"Type:", issuer.type()},
        {"Issuer:", issuer.issuer()}, {"Missing iss:", issuer.allowMissingIss() ? "allowed" : ""},
        {"Expiry claim:", issuer.ignoreWarnAfter() ? "exp" : issuer.expireAtWarnAfter() ? "warnafter" : ""},
        {"Default role:", issuer.defaultRole()},
        {"Audiences:", String.join(", ", issuer.audiences())},
        {"Keys:", issuer.isAppRole() ? "" : keySource(issuer) + (issuer.caBundle().isEmpty() ? "" : " (custom CA)")},
        {"Bound claims:", formatClaims(issuer.boundClaims())}, {"Subject claim:", issuer.subjectClaim()},
        {"Groups claim:", issuer.roles().stream().filter(role -> !role.groupsClaim().isEmpty())
            .map(role -> role.groupsClaim() + " (role " + role.name() + ")").collect(Collectors.joining(", "))},
        {"Groups filter:",
            issuer.roles().stream().flatMap(role -> role.groupsFilter().stream()).distinct()
                .collect(Collectors.joining(", "))},
        {"Client ID:", issuer.clientId()},
        {"Client secret:", issuer.clientSecretPublic() ? "(stored, public)" : issuer.clientSecret()},
        {"Blocked:", String.join(", ", issuer.blockedSubjects())},
        {"Scopes:", String.join(", ", issuer.scopes())}}) {
      if (!row[1].isEmpty())
        settings.row(row);
    }
    settings.print(out);
    out.println();
    Table roles = new Table("ROLE", "SPIFFE ID", "BOUND CLAIMS", "TOKEN TYPE", "TTL", "MAX TTL", "TOKEN CREATION");
    for (IssuerRole role : issuer.roles()) {
      roles.row(role.name(), role.spiffeId(), role.boundClaims().isEmpty() ? "-" : formatClaims(role.boundClaims()),
          role.tokenType().isEmpty() ? "default" : role.tokenType(), formatTtl(role.ttlSeconds()),
          formatTtl(role.maxTtlSeconds()), role.tokenCreation().isEmpty() ? "default" : role.tokenCreation());
    }
    roles.print(out);
    if (issuer.isAppRole())
      printAppRoles(out, issuer);
  }

  private static String formatClaims(Map<String, List<String>> claims) {
    return claims.entrySet().stream().map(claim -> claim.getKey() + "=" + String.join("|", claim.getValue()))
        .collect(Collectors.joining(", "));
  }

  static String formatTtl(long seconds) {
    return seconds == 0 ? "default" : GoDuration.format(Duration.ofSeconds(seconds));
  }
}
