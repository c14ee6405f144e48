package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.store.EventStore;
import io.spike.store.metadata.RecordKind;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Recognizes one person at several issuers of a provider, which may name people by different claims. Thread-safe. */
record ProviderAccounts(EventStore store) {
  private static final Set<String> ADDRESS_CLAIMS = Set.of("email", "preferred_username", "upn", "unique_name");

  /** Whether the blocks of {@code source} apply at {@code target}. Those of workloads do not: their subjects are often shared. */
  static boolean reaches(Issuer source, Issuer target) {
    boolean isSameTenant = source.tenant().equals(target.tenant());
    if (!isForPeople(source) || target.isAppRole() || !source.issuer().equals(target.issuer())
        || (isSameTenant ? source.name().equals(target.name()) : !source.tenant().isEmpty())) {
      return false;
    }
    if (hasApprovedProvider(target) || (isSameTenant && hasApprovedProvider(source))) {
      return true;
    }
    // With a key of its own, a tenant could sign JWTs to test who is blocked.
    return isSameTenant
        ? !Collections.disjoint(KeySourceIds.of(source), KeySourceIds.of(target))
        : KeySourceIds.of(source).containsAll(KeySourceIds.of(target));
  }

  static boolean isForPeople(Issuer issuer) {
    return AccountDirectory.hasAccounts(issuer) || !issuer.clientId().isEmpty();
  }

  /** Only a superuser can pair an {@code iss} with a URL for its keys. */
  private static boolean hasApprovedProvider(Issuer issuer) {
    return !issuer.issuer().isEmpty() && KeyLocation.of(issuer).isPresent();
  }

  /** The subjects that {@code to} has, or would have, for the person who is {@code subject} at {@code from}. */
  List<String> translate(Issuer from, String subject, Issuer to) {
    Optional<String> account = accountOf(from, subject);
    String fromClaim = IssuerNames.subjectClaimName(from);
    String toClaim = IssuerNames.subjectClaimName(to);
    Stream<String> byName = Stream.concat(Stream.of(subject), account.stream().flatMap(each -> subjectsOf(from, each)))
        .filter(name -> fromClaim.equals(toClaim)
            || (name.contains("@") && ADDRESS_CLAIMS.containsAll(List.of(fromClaim, toClaim))));
    return Stream.concat(byName, account.stream().flatMap(each -> subjectsOf(to, each))).distinct().toList();
  }

  /** The {@code sub} of the subject's latest owner. */
  Optional<String> accountOf(Issuer issuer, String subject) {
    return namesAccounts(issuer)
        ? Optional.of(subject)
        : read(issuer, RecordKind.SUBJECT_ACCOUNTS, AccountDirectory.linksOf(issuer).subjectKey(subject)).reversed()
            .stream().findFirst();
  }

  Stream<String> subjectsOf(Issuer issuer, String account) {
    return namesAccounts(issuer)
        ? Stream.of(account)
        : read(issuer, RecordKind.ACCOUNT_SUBJECTS, AccountDirectory.linksOf(issuer).accountKey(account)).stream();
  }

  static boolean namesAccounts(Issuer issuer) {
    return IssuerNames.subjectClaimName(issuer).equals("sub");
  }

  private List<String> read(Issuer issuer, RecordKind<List<String>> kind, String key) {
    return store.tenants().number(issuer.tenant()).filter(_ -> AccountDirectory.hasAccounts(issuer))
        .flatMap(tenant -> store.metadata().read(tenant, kind, key).value()).orElse(List.of());
  }
}
