package io.spike.cli.importing;

import io.spike.api.Issuer;
import io.spike.cli.command.Console;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What the user says about auth methods because Vault does not know it. Each map is by the method's name.
 *
 * @param withoutIss the methods whose JWTs may lack {@code iss}
 */
record IssuerOverrides(Map<String, String> issuers, Map<String, String> keys, Map<String, String> audiences,
    Set<String> withoutIss) {
  static final String ISSUER = "--issuer";
  static final String KEYS = "--keys";
  static final String AUDIENCE = "--audience";
  static final String ALLOW_MISSING_ISS = "--allow-missing-iss";

  static Command addTo(Command command) {
    return command
        .with(Flag
            .value("METHOD=ISS",
                "the 'iss' claim of a Vault auth method's JWTs, if Vault has none, and the URL for discovery if no keys are known; repeatable",
                ISSUER)
            .repeatable())
        .with(
            Flag.value("METHOD=SOURCE", "a file or URL with the signing keys of a Vault auth method; repeatable", KEYS)
                .repeatable())
        .with(Flag.value("METHOD=AUD",
            "the audience for a method's roles that bind none; repeatable (default for Kubernetes: the issuer)",
            AUDIENCE).repeatable())
        .with(Flag.value("METHOD", "accept a method's JWTs without an 'iss' claim, such as Nomad's; repeatable",
            ALLOW_MISSING_ISS).repeatable());
  }

  static IssuerOverrides read(ParsedArguments parsed, Console console) throws CommandException {
    Map<String, String> keys = byMethod(parsed, KEYS);
    for (Map.Entry<String, String> each : keys.entrySet()) {
      if (!isUrl(each.getValue()))
        each.setValue(TextFile.read(each.getValue(), console).strip().replace("\r\n", "\n"));
      if (each.getValue().isEmpty())
        throw CommandException.usage(
            "the file with the keys of " + each.getKey() + " is empty; it must hold a JWK set or public keys in PEM.");
    }
    return new IssuerOverrides(byMethod(parsed, ISSUER), keys, byMethod(parsed, AUDIENCE),
        parsed.values(ALLOW_MISSING_ISS).stream().map(IssuerOverrides::methodName).collect(Collectors.toSet()));
  }

  static String methodName(String path) {
    return path.replaceAll("^auth/|/$", "");
  }

  private Map<String, Set<String>> methodsByFlag() {
    return Map.of(ISSUER, issuers.keySet(), KEYS, keys.keySet(), AUDIENCE, audiences.keySet(), ALLOW_MISSING_ISS,
        withoutIss);
  }

  private static Map<String, String> byMethod(ParsedArguments parsed, String flag) throws CommandException {
    Map<String, String> values = new TreeMap<>();
    for (String pair : parsed.values(flag)) {
      String[] parts = pair.split("=", 2);
      if (parts.length < 2 || parts[1].isBlank()
          || values.put(methodName(parts[0]), parts[1].strip()) != null)
        throw CommandException
            .usage(flag + " takes METHOD=VALUE, once for each auth method, as in " + flag + " kubernetes=...");
    }
    return values;
  }

  private static boolean isUrl(String text) {
    return text.startsWith("https://") || text.startsWith("http://");
  }

  void requireAmong(Set<String> methods) throws CommandException {
    for (String name : methodsByFlag().values().stream().flatMap(Set::stream).toList()) {
      if (!methods.contains(name))
        throw CommandException
            .usage("the source shows no Kubernetes, JWT or OIDC method '" + name + "'; see 'vault auth list'.");
    }
  }

  /** An import must not admit JWTs that the source rejects. */
  void requireMissingIssAccepted(VaultAuthMethod method, VaultFields config) throws CommandException {
    if (withoutIss.contains(method.name())
        && (method.type().equals("kubernetes")
            || !(config.text("bound_issuer") + config.text("oidc_discovery_url")).isEmpty()))
      throw CommandException.usage("the source requires 'iss' at auth method " + method.name() + "/; omit "
          + ALLOW_MISSING_ISS + " " + method.name() + ".");
  }

  /** Without a flag that an earlier import had, roles would look as if Vault had changed or removed them. */
  void record(List<ConvertedMethod> methods, ImportRun run, Predicate<String> isInPlace) {
    methodsByFlag()
        .forEach((flag, named) -> methods.stream().map(ConvertedMethod::source).forEach(method -> {
          String item = flag + " " + method.accessor();
          if (named.contains(method.name()))
            run.provenance().add(Provenance.LOGINS, item, "");
          else if (isInPlace.test(method.name()))
            run.provenance().remove(item);
          else if (run.provenance().isFrom(Provenance.LOGINS, item))
            run.pruning().refuse(
                "--prune needs the flags of the earlier import, such as " + flag + " " + method.name()
                    + (flag.equals(ALLOW_MISSING_ISS) ? "" : "=..."));
        }));
  }

  /** Empty if the issuer still lacks its name in JWTs, or its keys. */
  Optional<Issuer> applyTo(Issuer fromVault) {
    Issuer.Builder builder = fromVault.toBuilder().issuer(issuers.getOrDefault(fromVault.name(), fromVault.issuer()));
    String given = keys.get(fromVault.name());
    if (given != null)
      builder.discoveryUrl("").jwksUrl(isUrl(given) ? given : "").keys(isUrl(given) ? "" : given);
    else if (!hasKeySource(fromVault) && isUrl(issuers.getOrDefault(fromVault.name(), "")))
      builder.discoveryUrl(issuers.getOrDefault(fromVault.name(), ""));
    Issuer issuer = builder.allowMissingIss(withoutIss.contains(fromVault.name())).build();
    return (issuer.issuer().isEmpty() && !issuer.allowMissingIss()) || !hasKeySource(issuer)
        ? Optional.empty()
        : Optional.of(issuer.keys().isEmpty() ? issuer : builder.caBundle("").build());
  }

  private static boolean hasKeySource(Issuer issuer) {
    return !(issuer.discoveryUrl() + issuer.jwksUrl() + issuer.keys()).isEmpty();
  }
}
