package io.spike.cli.auth;

import io.spike.api.Issuer;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.cli.command.Console;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The flags that name and describe a trusted JWT issuer, shared by the {@code spike auth} commands. */
final class IssuerFlags {

  static final String SPIFFE_ID = "--spiffe-id";
  static final String BOUND_CLAIM = "--bound-claim";
  static final String EXPIRY_CLAIM = "--expiry-claim";
  static final String ALLOW_MISSING_ISS = "--allow-missing-iss";
  private static final String DEFAULT_ROLE = "--default-role";

  private static final String TENANT = "--tenant";
  private static final String ISSUER = "--issuer";
  private static final String AUDIENCE = "--audience";
  private static final String DISCOVERY_URL = "--discovery-url";
  private static final String JWKS_URL = "--jwks-url";
  private static final String KEYS = "--keys";
  private static final String CA_FILE = "--ca-file";
  private static final String SUBJECT_CLAIM = "--subject-claim";
  private static final String CLIENT_ID = "--client-id";
  private static final String CLIENT_SECRET_FILE = "--client-secret-file";
  private static final String CLIENT_SECRET_PUBLIC = "--client-secret-public";
  private static final String SCOPE = "--scope";
  private static final String TENANT_SCOPE_PREFIX = "scope tenants/";

  private IssuerFlags() {}

  static Command addTenantTo(Command command) {
    return command.with(Flag.value("TENANT",
        "the tenant that owns the issuer; omit it for a cluster-wide issuer. For a tenant's administrator, "
            + "it defaults to that tenant",
        TENANT));
  }

  static String tenant(ParsedArguments parsed) {
    return parsed.value(TENANT, "");
  }

  /** The named tenant, or else that of a tenant's administrator or auditor, who need not name it. */
  static String tenantOrOwn(ParsedArguments parsed, SpikeClient client) {
    return !tenant(parsed).isEmpty()
        ? tenant(parsed)
        : client.call(AuthEndpoints.WHOAMI).roles().stream().filter(role -> role.startsWith(TENANT_SCOPE_PREFIX))
            .map(role -> role.substring(TENANT_SCOPE_PREFIX.length()).split("/", 2)[0]).findFirst().orElse("");
  }

  static Command addTo(Command command) {
    return addBoundClaimTo(addTenantTo(command))
        .with(Flag.value("URL", "the 'iss' claim that JWTs must have", ISSUER))
        .with(Flag.toggle("also accept JWTs without an 'iss' claim, such as Nomad's", ALLOW_MISSING_ISS))
        .with(Flag.value("CLAIM", "warnafter, which ends a pod's default token after an hour, or exp to accept it for"
            + " up to a year (default: warnafter)", EXPIRY_CLAIM).withChoices("exp", "warnafter"))
        .with(Flag.value("ROLE", "the role of logins that name none (default: the role 'default')", DEFAULT_ROLE))
        .with(Flag.value("AUDIENCE", "an 'aud' claim to accept", AUDIENCE).repeatable())
        .with(Flag.value("URL", "find the signing keys by OpenID Connect discovery at this URL", DISCOVERY_URL))
        .with(Flag.value("URL", "fetch the signing keys from this URL", JWKS_URL))
        .with(Flag.value("FILE", "use these signing keys: a JWK set or PEM public keys; - for standard input", KEYS))
        .with(Flag.value("FILE", "trust these CA certificates for the issuer's URLs", CA_FILE))
        .with(Flag.value("CLAIM", "the claim that audit records show as the subject (default: sub)", SUBJECT_CLAIM))
        .with(Flag.value("ID", "the OAuth client for 'spike login'; also accepted as an audience", CLIENT_ID))
        .with(Flag.value("FILE", "the OAuth client's secret; - for standard input", CLIENT_SECRET_FILE))
        .with(Flag.toggle("give that secret to anyone who starts 'spike login', as desktop and device clients need",
            CLIENT_SECRET_PUBLIC))
        .with(Flag.value("SCOPE", "an OAuth scope for 'spike login' to request, besides openid", SCOPE).repeatable());
  }

  static Command addBoundClaimTo(Command command) {
    return command.with(Flag.value("CLAIM=VALUE",
        "require a claim; * matches any text, and repeating a claim accepts any of its values", BOUND_CLAIM)
        .repeatable());
  }

  static Map<String, List<String>> boundClaims(ParsedArguments parsed) throws CommandException {
    Map<String, List<String>> claims = new TreeMap<>();
    for (String pair : parsed.values(BOUND_CLAIM)) {
      int equals = pair.indexOf('=');
      if (equals < 1 || equals == pair.length() - 1)
        throw CommandException.usage(BOUND_CLAIM + " takes CLAIM=VALUE, such as repository_owner=acme.");
      claims.computeIfAbsent(pair.substring(0, equals), _ -> new ArrayList<>()).add(pair.substring(equals + 1));
    }
    return claims;
  }

  /** Reads the flags and their files. The result replaces the fields and the bound claims that a flag names. */
  static UnaryOperator<Issuer> parseUpdate(ParsedArguments parsed, Console console) throws CommandException {
    parsed.rejectTogether(KEYS, DISCOVERY_URL, JWKS_URL);
    parsed.rejectTogether(JWKS_URL, DISCOVERY_URL);
    boolean hasNewKeySource = parsed.has(KEYS) || parsed.has(DISCOVERY_URL) || parsed.has(JWKS_URL);
    String keys = readNonSecretFile(parsed, KEYS, console);
    String caCertificates = readNonSecretFile(parsed, CA_FILE, console);
    Map<String, List<String>> givenClaims = boundClaims(parsed);
    String clientSecret = readClientSecret(parsed, console);
    String expiryClaim = parsed.value(EXPIRY_CLAIM, "exp");
    if (!expiryClaim.matches("exp|warnafter"))
      throw CommandException.usage(EXPIRY_CLAIM + " must be exp or warnafter.");
    return old -> {
      String clientId = parsed.value(CLIENT_ID, old.clientId());
      List<String> audiences = new ArrayList<>(parsed.has(AUDIENCE) ? parsed.values(AUDIENCE) : old.audiences());
      if (!clientId.isEmpty() && !audiences.contains(clientId))
        audiences.add(clientId);
      Map<String, List<String>> claims = new TreeMap<>(old.boundClaims());
      claims.putAll(givenClaims);
      boolean keepsCaCertificates = !parsed.has(CA_FILE) && (keys.isEmpty() || !clientId.isEmpty());
      return old.toBuilder().issuer(parsed.value(ISSUER, old.issuer())).audiences(audiences)
          .discoveryUrl(hasNewKeySource ? parsed.value(DISCOVERY_URL, "") : old.discoveryUrl())
          .jwksUrl(hasNewKeySource ? parsed.value(JWKS_URL, "") : old.jwksUrl())
          .keys(hasNewKeySource ? keys : old.keys()).caBundle(keepsCaCertificates ? old.caBundle() : caCertificates)
          .boundClaims(claims)
          .subjectClaim(parsed.value(SUBJECT_CLAIM, old.subjectClaim())).clientId(clientId)
          .scopes(parsed.has(SCOPE) ? parsed.values(SCOPE) : old.scopes())
          .clientSecret(clientSecret.isEmpty() ? old.clientSecret() : clientSecret)
          .clientSecretPublic(clientSecret.isEmpty() ? old.clientSecretPublic() : parsed.has(CLIENT_SECRET_PUBLIC))
          .defaultRole(parsed.value(DEFAULT_ROLE, old.defaultRole()))
          .expireAtWarnAfter(parsed.has(EXPIRY_CLAIM) ? expiryClaim.equals("warnafter") : old.expireAtWarnAfter())
          .ignoreWarnAfter(parsed.has(EXPIRY_CLAIM) ? expiryClaim.equals("exp") : old.ignoreWarnAfter())
          .allowMissingIss(parsed.has(ALLOW_MISSING_ISS) || old.allowMissingIss())
          .build();
    };
  }

  private static String readNonSecretFile(ParsedArguments parsed, String flag, Console console)
      throws CommandException {
    if (!parsed.has(flag))
      return "";
    String text = TextFile.read(parsed.value(flag, ""), console);
    if (text.isBlank())
      throw CommandException.usage("the file for " + flag + " is empty.");
    if (text.contains("PRIVATE KEY"))
      throw CommandException.usage("the file for " + flag + " contains a private key; give only the public part.");
    return text;
  }

  private static String readClientSecret(ParsedArguments parsed, Console console) throws CommandException {
    parsed.rejectDependentsWithout(CLIENT_SECRET_FILE, CLIENT_SECRET_PUBLIC);
    if (!parsed.has(CLIENT_SECRET_FILE))
      return "";
    String secret;
    try {
      secret = TextFile.read(parsed.value(CLIENT_SECRET_FILE, ""), console).strip();
    } catch (CommandException _) {
      // That error names the file, and would reveal a secret that was passed by mistake.
      throw CommandException.usage(CLIENT_SECRET_FILE + " must name a readable text file, or be - for standard input.");
    }
    if (secret.isEmpty())
      throw CommandException.usage("the file for " + CLIENT_SECRET_FILE + " is empty.");
    return secret;
  }
}
