package io.spike.cli.importing;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.cli.config.kind.IssuerFields;
import io.spike.cli.config.kind.Kinds;
import io.spike.cli.importing.Provenance.Origin;
import io.spike.cli.line.CommandException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the converted auth methods with the destination's issuers, and writes them. Not thread-safe. */
final class IssuerImporter {
  private final ImportRun run;
  private final ImportReport report;
  private final TargetIssuers issuers;
  private final IssuerSettingsImporter settings;

  /** By a role's full name. Its new callers would get those policies, which the source may have given only to the old ones. */
  private final Predicate<String> hasUncomparedPolicies;

  private final Map<String, ConvertedMethod> methods = new TreeMap<>();

  /** With the roles that this cluster accepts. */
  private final Map<String, Issuer> wanted = new TreeMap<>();

  private final Set<String> importedRoles = new HashSet<>();

  IssuerImporter(ImportRun run, List<ConvertedMethod> converted, Predicate<String> hasUncomparedPolicies) {
    this.hasUncomparedPolicies = hasUncomparedPolicies;
    this.run = run;
    this.report = run.report();
    this.issuers = new TargetIssuers(run);
    this.settings = new IssuerSettingsImporter(run, issuers);
    for (ConvertedMethod method : converted) {
      methods.put(method.source().name(), method);
      Issuer issuer = method.issuer() == null ? null : settings.settingsToWrite(method.issuer());
      if (issuer != null)
        wanted.put(issuer.name(), IssuerParts.withRoles(issuer,
            settings.rolesToWrite(method).stream().flatMap(role -> fit(issuer, role).stream()).toList()));
    }
  }

  /** Only the server knows its longest token TTL, which is also its default. */
  private Optional<IssuerRole> fit(Issuer issuer, IssuerRole role) {
    if (issuers.check(issuer, role).isEmpty())
      return Optional.of(role);
    IssuerRole shorter = new TokenSettings(role.tokenType(), 0, role.maxTtlSeconds()).applyTo(role);
    Optional<String> rejection = issuers.check(issuer, shorter);
    if (rejection.isPresent()) {
      skip(issuer, role, rejection.get());
      return Optional.empty();
    }
    boolean isNew = issuers.find(issuer.name()).flatMap(stored -> stored.findRole(role.name())).isEmpty();
    BiConsumer<String, String> note = isNew ? report::skip : report::warn;
    note.accept("token TTL of role " + fullName(issuer, role),
        role.ttlSeconds() + " seconds is more than SPIKE_NEXUS_TOKEN_TTL, which applies instead");
    return Optional.of(shorter);
  }

  void findDifferences() {
    for (Issuer stored : issuers.all()) {
      ConvertedMethod method = methods.get(stored.name());
      Issuer next = wanted.get(stored.name());
      Origin origin = run.provenance().originOf(item(stored), IssuerParts.trust(stored));
      if (method == null && !run.scope().isWhole() && !stored.isAppRole())
        continue;
      Set<String> inSource = (next != null
          ? next.roles()
          : method != null ? settings.rolesToWrite(method) : List.<IssuerRole>of())
          .stream()
          .map(IssuerRole::name).collect(Collectors.toSet());
      stored.roles().stream().filter(role -> !inSource.contains(role.name()))
          .forEach(role -> findRemoved(stored, role, next != null));
      if (next != null) {
        findChanged(stored, next, origin);
        settings.findDifferences(stored, methodOf(next));
      } else if (method == null && origin == Origin.UNCHANGED && stored.blocks().isEmpty()
          && stored.roles().stream().allMatch(role -> originOf(stored, role) == Origin.UNCHANGED)) {
        run.pruning().add(item(stored), "the source no longer has this auth method", origin,
            new Pruning.Change(Pruning.Kind.DATA, "delete it", () -> {
              issuers.remove(stored.name());
              run.provenance().remove(item(stored), IssuerParts.trust(stored));
            }));
      }
    }
  }

  private void findRemoved(Issuer stored, IssuerRole role, boolean hasMethod) {
    Origin origin = originOf(stored, role);
    if (origin == Origin.ELSEWHERE || (origin == Origin.UNRECORDED && !hasMethod))
      return;
    run.pruning().add(item(stored, role), "it can log in here, but the source has no such role that can be imported",
        origin,
        new Pruning.Change(origin == Origin.UNRECORDED ? Pruning.Kind.DATA : Pruning.Kind.REVOCATION, "delete it",
            () -> {
              issuers.put(IssuerParts.withoutRole(issuers.get(stored.name()), role.name()));
              run.provenance().remove(item(stored, role), IssuerParts.content(role));
            }));
  }

  private void findChanged(Issuer stored, Issuer next, Origin origin) {
    if (!IssuerParts.trust(stored).equals(IssuerParts.trust(next))) {
      boolean hasOtherRoles = stored.roles().stream().anyMatch(role -> originOf(stored, role) != Origin.UNCHANGED);
      run.pruning().add(item(stored), "its provider, keys or claims differ from the source's, so it gets no roles",
          unlessUncompared(origin == Origin.UNCHANGED && hasOtherRoles ? Origin.CHANGED : origin, stored,
              stored.roles()),
          new Pruning.Change(Pruning.Kind.ACCESS, "update it and its roles", () -> {
            List<IssuerRole> kept = next.roles().stream()
                .filter(role -> stored.findRole(role.name()).isPresent()).toList();
            issuers.put(IssuerParts.withRoles(IssuerParts.withTrust(issuers.get(stored.name()), next), kept));
            run.provenance().remove(item(stored), IssuerParts.trust(stored));
            run.provenance().add(Provenance.LOGINS, item(next), IssuerParts.trust(next));
            kept.forEach(role -> record(stored, role));
          }));
      return;
    }
    next.roles()
        .forEach(role -> stored.findRole(role.name()).ifPresent(old -> findChanged(stored, old, role)));
  }

  private void findChanged(Issuer stored, IssuerRole old, IssuerRole role) {
    Origin origin = originOf(stored, old);
    Pruning.Change update = new Pruning.Change(Pruning.Kind.ACCESS, "update it", () -> {
      issuers.put(IssuerParts.withRoles(issuers.get(stored.name()), List.of(role)));
      record(stored, role);
    });
    if (!IssuerParts.identity(old).equals(IssuerParts.identity(role)))
      run.pruning().add(item(stored, old), "a different role with this name already exists in this cluster",
          unlessUncompared(origin, stored, List.of(old)), update);
    else if (origin == Origin.UNCHANGED
        ? !TokenSettings.of(old).equals(TokenSettings.of(role))
        : TokenSettings.of(old).mayOutlast(TokenSettings.of(role)))
      run.pruning().add("token lifetimes of role " + fullName(stored, old), "they differ from the source's", origin,
          new Pruning.Change(Pruning.Kind.DATA, update.action(), update.task()));
    if (!old.groupsFilter().isEmpty())
      report.skip("groups of role " + fullName(stored, old), "it has a groups filter here, but none in the source");
    if (!stored.audiences().containsAll(old.boundClaims().getOrDefault(ClaimRole.AUDIENCE, List.of())))
      report.skip("audiences of " + item(stored),
          "they lack one that role " + old.name() + " needs; add it with 'spike auth issuer update'");
  }

  private Origin unlessUncompared(Origin origin, Issuer issuer, List<IssuerRole> roles) {
    return roles.stream().map(role -> fullName(issuer, role)).anyMatch(hasUncomparedPolicies)
        ? Origin.ELSEWHERE
        : origin;
  }

  /** Reports the logins that are disabled in the source. */
  void findUnblocked() {
    for (String name : methods.keySet()) {
      List<String> subjects = unblockedSubjects(name);
      boolean hasRoles = issuers.find(name).filter(issuer -> !issuer.roles().isEmpty()).isPresent();
      if (!subjects.isEmpty() && (hasRoles || wanted.containsKey(name))) {
        report.addStep("disabled entities of auth method " + name + "/",
            (hasRoles ? "they can log in here" : "it gets no roles until they are blocked")
                + "; run 'spike auth block " + run.target().qualifiedIssuer(name) + ":SUBJECT' for "
                + String.join(", ", subjects) + ", and import again");
        if (hasRoles)
          run.pruning().markUnrevoked();
      }
    }
  }

  void verifySettings(VerifyReport differences) {
    methods.forEach(
        (name, method) -> issuers.find(name).ifPresent(stored -> settings.verify(stored, method, differences)));
  }

  /** The logins, as {@code ISSUER:SUBJECT}, that are blocked here but not disabled in the source. */
  List<String> blockedOnlyHere() {
    List<String> logins = new ArrayList<>();
    methods.forEach((name, method) -> issuers.find(name).map(Issuer::blockedSubjects).orElse(List.of()).stream()
        .filter(subject -> method.disabledSubjects().stream().noneMatch(subject::equalsIgnoreCase))
        .forEach(subject -> logins.add(run.target().qualifiedIssuer(name) + ":" + subject)));
    return logins;
  }

  private List<String> unblockedSubjects(String name) {
    List<String> blocked = issuers.find(name).map(Issuer::blockedSubjects).orElse(List.of());
    return Objects.requireNonNull(methods.get(name)).disabledSubjects().stream()
        .filter(subject -> !subject.isEmpty() && blocked.stream().noneMatch(subject::equalsIgnoreCase)).toList();
  }

  void createMissing() throws CommandException {
    for (Issuer next : wanted.values()) {
      Optional<Issuer> stored = issuers.find(next.name());
      if (stored.map(each -> IssuerParts.trust(each).equals(IssuerParts.trust(next)))
          .orElse(next.isAppRole() || !next.roles().isEmpty()))
        create(stored.orElse(next.with(List.of(), 0)), next, stored.isEmpty());
    }
  }

  private ConvertedMethod methodOf(Issuer issuer) {
    return Objects.requireNonNull(methods.get(issuer.name()));
  }

  private void create(Issuer base, Issuer next, boolean isNew) throws CommandException {
    List<IssuerRole> roles = unblockedSubjects(next.name()).isEmpty() ? next.roles() : List.of();
    List<IssuerRole> missing = new ArrayList<>();
    roles.stream().filter(role -> base.findRole(role.name()).isEmpty()).forEach(role -> {
      if (hasUncomparedPolicies.test(fullName(next, role)))
        skip(next, role, "it would get policies from an import of other mounts; select all mounts");
      else
        missing.add(role);
    });
    Issuer withDefault = settings.withMissingDefaultRole(base, methodOf(next));
    if (isNew || !missing.isEmpty() || !withDefault.equals(base) || !base.scopes().containsAll(next.scopes())) {
      Issuer extended = IssuerParts.withRoles(withDefault, missing).toBuilder()
          .scopes(Stream.concat(base.scopes().stream(), next.scopes().stream()).distinct().toList()).build();
      ImportTarget.attempt(() -> issuers.put(extended)).ifPresent(rejection -> {
        report.skip(item(next), rejection);
        missing.forEach(role -> skip(next, role, "its issuer could not be written"));
      });
    }
    Issuer issuer = issuers.find(next.name()).orElse(null);
    if (issuer == null)
      return;
    settings.finish(issuer, methodOf(next));
    run.writes().keep(Kinds.ISSUER, IssuerFields.of(issuer));
    run.provenance().add(Provenance.LOGINS, item(next), IssuerParts.trust(next));
    for (IssuerRole role : roles) {
      if (issuer.findRole(role.name())
          .filter(here -> IssuerParts.identity(here).equals(IssuerParts.identity(role))).isPresent()) {
        importedRoles.add(fullName(next, role));
        run.provenance().add(Provenance.LOGINS, item(next, role), IssuerParts.content(role));
        report.countRole(next.isAppRole(), fullName(next, role), role.spiffeId(), missing.contains(role));
      } else if (!report.mentions(item(next, role))) {
        skip(next, role, "this cluster stores it differently; compare it with 'spike auth issuer get'");
      }
    }
    if (!issuer.clientId().isEmpty() && issuer.clientSecret().isEmpty())
      report.addStep("client secret of auth method " + next.name() + "/",
          "Vault does not return it; run 'spike auth issuer update "
              + next.name() + run.target().tenantFlag() + " --client-secret-file FILE'");
  }

  /** Whether this import has no reason to change whom the issuer of this name admits. */
  boolean isInPlace(String name) {
    Issuer next = wanted.get(name);
    return issuers.find(name).map(stored -> next != null && IssuerParts.trust(stored).equals(IssuerParts.trust(next))
        && stored.roles().stream().map(IssuerParts::identity)
            .allMatch(next.roles().stream().map(IssuerParts::identity).collect(Collectors.toSet())::contains))
        .orElse(true);
  }

  /** Call it after {@link #createMissing}. */
  boolean isImported(VaultRole role) {
    return role.login() == null || importedRoles.contains(role.fullName());
  }

  private Origin originOf(Issuer issuer, IssuerRole role) {
    return run.provenance().originOf(item(issuer, role), IssuerParts.content(role));
  }

  private void record(Issuer before, IssuerRole role) {
    before.findRole(role.name())
        .ifPresent(old -> run.provenance().remove(item(before, old), IssuerParts.content(old)));
    run.provenance().add(Provenance.LOGINS, item(before, role), IssuerParts.content(role));
  }

  private void skip(Issuer issuer, IssuerRole role, String reason) {
    if (issuer.isAppRole())
      report.skipAppRole(fullName(issuer, role), reason);
    else
      report.skipRole(fullName(issuer, role), reason);
  }

  private static String item(Issuer issuer) {
    return "issuer " + issuer.name();
  }

  private static String item(Issuer issuer, IssuerRole role) {
    return (issuer.isAppRole() ? "AppRole role " : "role ") + fullName(issuer, role);
  }

  private static String fullName(Issuer issuer, IssuerRole role) {
    return issuer.name() + "/" + role.name();
  }
}
