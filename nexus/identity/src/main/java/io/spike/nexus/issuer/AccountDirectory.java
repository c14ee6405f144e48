package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.log.RecordUpdater.Cause;
import io.spike.nexus.log.RecordUpdater.Plan;
import io.spike.nexus.log.UpgradeEntry;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.Header;
import io.spike.store.metadata.LoginLinks;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.proposal.Mutation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers the subjects, such as addresses, under which each account at a provider has logged in, so that a block of one
 * covers the account. Thread-safe.
 */
public final class AccountDirectory {

  static final Set<String> PERSONAL_CLAIMS = Set.of("email", "preferred_username", "upn", "unique_name",
      "nickname");
  /** Except for periodic tokens. */
  private static final Duration MAX_TOKEN_AGE = Duration.ofDays(1);
  private static final int MAX_LINKS = 100;
  private static final int MAX_NAMED_IN_WARNING = 5;

  private final EventStore store;
  private final RecordUpdater updater;
  private final IssuerRegistry issuers;
  private final GroupDirectory groups;

  private record Links(StoredRecord<List<String>> stored, List<String> names) {

    Mutation adding(List<String> added) {
      List<String> all = Stream.concat(names.stream().filter(name -> !added.contains(name)), added.stream()).toList();
      return stored.replace(all.subList(Math.max(0, all.size() - MAX_LINKS), all.size()), "");
    }

    boolean endsWith(String name) {
      return !names.isEmpty() && names.getLast().equals(name);
    }
  }

  public AccountDirectory(EventStore store, LogWriter writer, IssuerRegistry issuers) {
    this.store = store;
    this.updater = new RecordUpdater(store, writer);
    this.issuers = issuers;
    this.groups = new GroupDirectory(store, writer, issuers);
  }

  /** Only where {@code sub} is a person: the jobs of many people can share one at a CI service. */
  static boolean hasAccounts(Issuer issuer) {
    String claim = IssuerNames.subjectClaimName(issuer);
    return PERSONAL_CLAIMS.contains(claim) || (!claim.equals("sub") && !issuer.clientId().isEmpty());
  }

  /** Throws if the account or CI project has used a name that is blocked, or too many. This node must have caught up. */
  public void requireAdmitted(TrustedIssuer issuer, TrustedIssuer.Identity login) throws InvalidJwtException {
    SortedSet<String> subjects = knownSubjects(issuer, login);
    if (subjects.stream().anyMatch(issuer::isBlocked)) {
      throw new InvalidJwtException(
          "this account is blocked under a name that it has used; an administrator can run 'spike auth unblock'")
          .withValidSignature(login.subject());
    }
    // No login is recorded under a blocked path, so a new project there cannot take over the block.
    if (!login.projectId().isEmpty() && issuer.definition().blockedSubjects().stream().filter(CiService::isProjectPath)
        .anyMatch(path -> accountsOf(issuer.definition(), path).endsWith(login.projectId()))) {
      throw new InvalidJwtException(
          "this project is blocked under a path that it has used; an administrator can run 'spike auth unblock'")
          .withValidSignature(login.subject());
    }
    if (subjects.size() > MAX_LINKS) {
      throw new InvalidJwtException("this account has used " + MAX_LINKS + " names; change it back to one of them")
          .withValidSignature(login.subject());
    }
  }

  /** A group membership names the subject too, and exists for logins from before accounts were recorded. */
  private SortedSet<String> knownSubjects(TrustedIssuer issuer, TrustedIssuer.Identity login) {
    Issuer definition = issuer.definition();
    SortedSet<String> subjects = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    if (hasAccounts(definition) && !login.account().isEmpty()) {
      subjects.addAll(subjectsOf(definition, login.account()).names);
      subjects.add(login.subject());
      groups.find(login.id(), definition.tenant(), definition.name(), GroupDirectory.LATEST)
          .filter(found -> issuer.hasGroupsRole(found.role(), login.id()))
          .ifPresent(found -> subjects.add(found.subject()));
    }
    return subjects;
  }

  /**
   * Records the subject of the login that {@code call} is performing, if its account has not used it before.
   *
   * @throws InvalidJwtException if the account is no longer admitted
   */
  public void record(Call call, TrustedIssuer.Identity login) throws Exception {
    Credential caller = call.principal().credential();
    updater.update(Cause.sideEffect(call), () -> {
      List<Mutation> mutations = newLinks(currentIssuer(caller, login), login);
      if (mutations.isEmpty()) {
        return Plan.unchanged(false);
      }
      int tenant = store.tenants().number(caller.tenant()).orElseThrow(Tenants::notFound);
      call.countAgainstRateLimit(Objects.requireNonNull(store.state().tenants().get(tenant)));
      // A block makes the proposal stale, so either this check sees the block, or the block sees these links.
      return new Plan<>(true, mutations, view -> {
        requireAdmitted(currentIssuer(caller, login), login);
        return new LogWriter.Authorized(tenant, call.permissions().authorize(view), true);
      });
    });
  }

  TrustedIssuer currentIssuer(Credential caller, TrustedIssuer.Identity login)
      throws InvalidJwtException, TenantClosedException {
    return issuers.find(caller.tenant(), Objects.requireNonNull(caller.login()).issuer())
        .filter(issuer -> issuer.role(login.role().id(), login.id()).isPresent())
        .orElseThrow(() -> new InvalidJwtException("the role has just changed; log in again"));
  }

  private List<Mutation> newLinks(TrustedIssuer issuer, TrustedIssuer.Identity login) {
    SortedSet<String> added = knownSubjects(issuer, login);
    if (added.isEmpty()) {
      return CiService.projectOf(login.subject()).filter(_ -> !login.projectId().isEmpty()).stream()
          .map(project -> accountsOf(issuer.definition(), project))
          .filter(links -> !links.endsWith(login.projectId()))
          .map(links -> links.adding(List.of(login.projectId()))).toList();
    }
    Links recorded = subjectsOf(issuer.definition(), login.account());
    recorded.names.forEach(added::remove);
    return added.isEmpty()
        ? List.of()
        : Stream.concat(Stream.of(recorded.adding(List.copyOf(added))),
            added.stream().map(subject -> accountsOf(issuer.definition(), subject).adding(List.of(login.account()))))
            .toList();
  }

  /** The accounts that have used a subject, each with all its subjects in the order of their first use. */
  Map<String, List<String>> accountsUsing(Issuer issuer, String subject) {
    return !hasAccounts(issuer)
        ? Map.of()
        : accountsOf(issuer, subject).names.stream().distinct()
            .collect(Collectors.toMap(account -> account, account -> subjectsOf(issuer, account).names));
  }

  /** The numbers of the CI projects that have logged in under this path, if the issuer builds IDs from those. */
  List<String> projectIds(Issuer issuer, String path) {
    return accountsOf(issuer, path).names;
  }

  /** The subjects that {@code to} has, or would have, for whoever is {@code subject} at {@code from}. */
  List<String> translate(Issuer from, String subject, Issuer to) {
    return new ProviderAccounts(store).translate(from, subject, to);
  }

  /** The other subjects of the accounts that have used this one. */
  public List<String> otherSubjects(Issuer issuer, String subject) {
    return !hasAccounts(issuer)
        ? List.of()
        : accountsOf(issuer, subject).names.stream().flatMap(account -> subjectsOf(issuer, account).names.stream())
            .filter(other -> !other.equalsIgnoreCase(subject)).distinct().toList();
  }

  /** The other subjects that this login's account has used, each with whether another account has taken it since. */
  Map<String, Boolean> earlierSubjects(Issuer issuer, TrustedIssuer.Identity login) {
    return !hasAccounts(issuer) || login.account().isEmpty()
        ? Map.of()
        : subjectsOf(issuer, login.account()).names.stream().filter(other -> !other.equalsIgnoreCase(login.subject()))
            .collect(Collectors.toMap(other -> other, other -> {
              List<String> owners = accountsOf(issuer, other).names;
              return !owners.isEmpty() && !owners.getLast().equals(login.account());
            }));
  }

  /** A subject whose last recorded owner is this login's account, preferably the one that it claims. */
  Optional<String> ownedSubject(Issuer issuer, TrustedIssuer.Identity login) {
    if (IssuerNames.subjectClaimName(issuer).equals("sub")) {
      return Optional.of(login.subject());
    }
    return Stream.concat(Stream.of(login.subject()), earlierSubjects(issuer, login).keySet().stream())
        .filter(subject -> {
          List<String> owners = accountsOf(issuer, subject).names;
          return hasAccounts(issuer) && !owners.isEmpty() && owners.getLast().equals(login.account());
        }).findFirst();
  }

  /** A warning if someone could evade the block of one of these subjects by changing it. */
  Optional<String> warningAbout(Issuer issuer, List<String> blocked) {
    String claim = IssuerNames.subjectClaimName(issuer);
    List<String> unknown = blocked.stream()
        .filter(
            subject -> !claim.equals("sub") && (!hasAccounts(issuer) || accountsOf(issuer, subject).names.isEmpty()))
        .toList();
    if (unknown.isEmpty()) {
      return blocked.isEmpty() ? Optional.empty() : warningAboutOlderTokens(issuer);
    }
    String cause = !hasAccounts(issuer)
        ? "this issuer does not record accounts"
        : "only logins from feature level " + FeatureLevel.LOGIN_ACCOUNTS + " on record it";
    return Optional
        .of("the account of " + unknown.stream().limit(MAX_NAMED_IN_WARNING).collect(Collectors.joining(", "))
            + (unknown.size() > MAX_NAMED_IN_WARNING ? " and others" : "") + " is unknown (" + cause
            + "), so the block may not cover logins with another '" + claim
            + "'; disable the account at the provider, and block each name that it has used");
  }

  /** A token from before accounts were recorded may carry a name that is linked to none. */
  public Optional<String> warningAboutOlderTokens(Issuer issuer) {
    if (!hasAccounts(issuer)) {
      return Optional.empty();
    }
    Header upgrade = store.log().requireEntry(UpgradeEntry.sequenceOf(store, FeatureLevel.LOGIN_ACCOUNTS)).header();
    boolean isRecent = store.state().logTime() - upgrade.logTime() < MAX_TOKEN_AGE.toNanos();
    List<String> roles = issuers.findReadable(issuer.tenant(), issuer.name(), upgrade.sequence()).stream()
        .flatMap(
            then -> issuer.roles().stream().filter(role -> then.findRole(old -> old.id() == role.id()).isPresent()))
        .filter(role -> isRecent || (role.tokenType().equals("periodic") && role.maxTtlSeconds() == 0))
        .map(IssuerRole::name).toList();
    return roles.isEmpty()
        ? Optional.empty()
        : Optional.of("a token from before the upgrade to feature level " + FeatureLevel.LOGIN_ACCOUNTS
            + " stays valid if the account had another name then;"
            + " do the same for that name, or delete and recreate these roles: " + String.join(", ", roles));
  }

  private Links subjectsOf(Issuer issuer, String account) {
    return read(issuer, RecordKind.ACCOUNT_SUBJECTS, linksOf(issuer).accountKey(account));
  }

  private Links accountsOf(Issuer issuer, String subject) {
    return read(issuer, RecordKind.SUBJECT_ACCOUNTS, linksOf(issuer).subjectKey(subject));
  }

  static LoginLinks linksOf(Issuer issuer) {
    return new LoginLinks(issuer.name(), issuer.issuer(), IssuerNames.subjectClaimName(issuer));
  }

  private Links read(Issuer issuer, RecordKind<List<String>> kind, String key) {
    StoredRecord<List<String>> stored = store.tenants().number(issuer.tenant())
        .map(tenant -> store.metadata().read(tenant, kind, key))
        .orElseGet(() -> new StoredRecord<>(kind, key, 0, Optional.empty()));
    return new Links(stored, stored.value().orElse(List.of()));
  }
}
