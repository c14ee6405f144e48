package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.UpgradeEntry;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The blocks that one issuer, the target, inherits from another issuer of its provider. They are not copied, so that a
 * tenant stores no address of a system issuer. Thread-safe.
 *
 * @param exempt only at feature level 7: the blocks from before that level, if the target existed then
 * @param deletedAt when the source was deleted, which lifted its blocks; null if it exists
 */
record InheritedBlocks(ProviderAccounts accounts, TrustedIssuer source, Issuer target, BlockedLogins exempt,
    @Nullable Instant deletedAt) {

  /** As of the entry at {@code upTo}. */
  static List<InheritedBlocks> load(EventStore store, IssuerRegistry registry, int tenant, Issuer target, long upTo) {
    long upgrade = UpgradeEntry.sequenceOf(store, FeatureLevel.PROVIDER_BLOCKS);
    if (upgrade == 0 || upgrade > upTo) {
      return List.of();
    }
    long repair = UpgradeEntry.sequenceOf(store, FeatureLevel.UPGRADE_REPAIRS);
    boolean hasExemptions = (repair == 0 || repair > upTo)
        && store.issuers().definitionSequence(tenant, target.name(), upgrade) != 0;
    List<InheritedBlocks> found = new ArrayList<>();
    for (int owner : IntStream.of(0, tenant).distinct().toArray()) {
      List<Long> entries = new ArrayList<>(store.issuers().definitionSequences(owner, upTo));
      store.issuers().deletionSequences(owner).stream().filter(entry -> entry > upgrade && entry <= upTo)
          .forEach(entries::add);
      for (long entry : entries) {
        Header header = store.log().requireEntry(entry).header();
        boolean isDeleted = header.kind() == EntryKind.ISSUER_DELETED;
        TrustedIssuer source = registry.loadFromEntry(isDeleted ? header.previousSequence() : entry);
        if (ProviderAccounts.reaches(source.definition(), target)) {
          long old = hasExemptions
              ? store.issuers().definitionSequence(owner, source.definition().name(), upgrade)
              : 0;
          found.add(new InheritedBlocks(new ProviderAccounts(store), source, target,
              old == 0 ? new BlockedLogins(List.of()) : registry.loadFromEntry(old).ownBlocks(),
              isDeleted ? Clocks.instant(header.logTime()) : null));
        }
      }
    }
    return List.copyOf(found);
  }

  /** The source's logins whose block would cover this subject of the target. */
  Stream<IssuerScopedName> coveringLogins(String subject) {
    Issuer issuer = source.definition();
    return deletedAt != null
        ? Stream.empty()
        : subjectsAtSource(subject).map(name -> new IssuerScopedName(issuer.tenant(), issuer.name(), name));
  }

  /** Those that are blocked. */
  Stream<IssuerScopedName> blockedLogins(String subject) {
    return hasBlocks() ? coveringLogins(subject).filter(login -> source.isBlocked(login.name())) : Stream.empty();
  }

  boolean isRevoked(String subject, Instant issuedAt) {
    return hasBlocks() && (deletedAt == null || !issuedAt.isAfter(deletedAt))
        && subjectsAtSource(subject).anyMatch(name -> source.isRevoked(name, issuedAt));
  }

  /** Also recognizes a person who has never logged in at the target. */
  boolean rejects(JwtClaims claims) {
    Stream<String> recorded = nameIn(claims, "sub")
        .flatMap(account -> accounts.subjectsOf(source.definition(), account));
    return deletedAt == null && hasBlocks() && Stream.concat(nameIn(claims, source.subjectClaim()), recorded)
        .anyMatch(name -> source.isBlocked(name) && !exempt.isBlocked(name));
  }

  private static Stream<String> nameIn(JwtClaims claims, String selector) {
    try {
      return claims.text(selector).filter(IssuerNames::isValidClaimedName).stream();
    } catch (InvalidJwtException _) {
      // An unverified address names nobody, and the target may not need it.
      return Stream.empty();
    }
  }

  /**
   * A tenant may learn of a system issuer's block only for a person who has logged in at its own issuer, or whose opaque
   * {@code sub} it knows. Some providers use the address as {@code sub}, which anyone can guess.
   */
  boolean isVisibleToTenant(String subject) {
    return source.definition().tenant().equals(target.tenant())
        || (ProviderAccounts.namesAccounts(target)
            ? !subject.contains("@")
            : accounts.accountOf(target, subject).isPresent());
  }

  boolean isFrom(Issuer issuer) {
    return source.definition().version() == issuer.version();
  }

  boolean blocksAnyone() {
    return deletedAt == null && !source.definition().blockedSubjects().stream().allMatch(exempt::isBlocked);
  }

  private boolean hasBlocks() {
    return !source.definition().blocks().isEmpty();
  }

  private Stream<String> subjectsAtSource(String subject) {
    return accounts.translate(target, subject, source.definition()).stream().filter(name -> !exempt.isBlocked(name));
  }
}
