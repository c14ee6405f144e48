package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.log.UpgradeEntry;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The blocks that one issuer, the target, inherits from another issuer of its provider. They are not copied, so that a
 * tenant stores no address of a system issuer. Thread-safe.
 *
 * @param exempt only at feature level 7: the blocks from before that level, if the target existed then
 * @param successors if the source is retired, the issuers of its tenant at which its blocks can be lifted
 */
record InheritedBlocks(ProviderAccounts accounts, BlockSource origin, Issuer target, BlockedLogins exempt,
    List<TrustedIssuer> successors) {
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
      List<BlockSource> sources = BlockSource.allOf(store, registry, owner, upTo);
      for (BlockSource source : sources) {
        if (source.reaches(target)) {
          long old = hasExemptions
              ? store.issuers().definitionSequence(owner, source.issuer().definition().name(), upgrade)
              : 0;
          found.add(new InheritedBlocks(new ProviderAccounts(store), source, target,
              old == 0 ? new BlockedLogins(List.of()) : registry.loadFromEntry(old).ownBlocks(),
              sources.stream().map(BlockSource::issuer).filter(other -> source.retiredAt() != null
                  && (source.hasNameOf(other.definition()) || source.reaches(other.definition()))).toList()));
        }
      }
    }
    return List.copyOf(found);
  }

  TrustedIssuer source() {
    return origin.issuer();
  }

  /** The source's logins whose block covers, or would cover, this subject of the target. */
  Stream<IssuerScopedName> coveringLogins(String subject) {
    Issuer issuer = source().definition();
    return subjectsAtSource(subject).filter(name -> origin.retiredAt() == null || holds(name))
        .map(name -> new IssuerScopedName(issuer.tenant(), issuer.name(), name));
  }

  /** Those that are blocked. */
  Stream<IssuerScopedName> blockedLogins(String subject) {
    return hasBlocks() ? coveringLogins(subject).filter(login -> holds(login.name())) : Stream.empty();
  }

  boolean isRevoked(String subject, Instant issuedAt) {
    return hasBlocks() && subjectsAtSource(subject).anyMatch(
        name -> source().isRevoked(name, issuedAt) && liftedAt(name).filter(issuedAt::isAfter).isEmpty());
  }

  private boolean holds(String name) {
    return source().isBlocked(name) && !exempt.isBlocked(name) && liftedAt(name).isEmpty();
  }

  /** A retired definition cannot change, so an unblock is stored in a successor. */
  private Optional<Instant> liftedAt(String name) {
    Instant retiredAt = origin.retiredAt();
    if (retiredAt == null || origin.endedWithIssuer()) {
      return Optional.ofNullable(retiredAt);
    }
    return successors.stream()
        .flatMap(other -> accounts.translate(source().definition(), name, other.definition()).stream()
            .flatMap(subject -> other.ownBlocks().unblockedAt(subject).stream()))
        .filter(retiredAt::isBefore).max(Instant::compareTo);
  }

  /** The source's subjects that it keeps out. */
  Stream<String> blockedSubjects() {
    return source().definition().blockedSubjects().stream().filter(this::holds);
  }

  /** Also recognizes a person who has never logged in at the target. */
  boolean rejects(JwtClaims claims) {
    Stream<String> recorded = nameIn(claims, "sub")
        .flatMap(account -> accounts.subjectsOf(source().definition(), account));
    return hasBlocks() && Stream.concat(nameIn(claims, source().subjectClaim()), recorded).anyMatch(this::holds);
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
    return source().definition().tenant().equals(target.tenant())
        || (ProviderAccounts.namesAccounts(target)
            ? !subject.contains("@")
            : accounts.accountOf(target, subject).isPresent());
  }

  boolean isFrom(Issuer issuer) {
    return source().definition().version() == issuer.version();
  }

  boolean blocksAnyone() {
    return blockedSubjects().findAny().isPresent();
  }

  private boolean hasBlocks() {
    return !source().definition().blocks().isEmpty();
  }

  private Stream<String> subjectsAtSource(String subject) {
    return accounts.translate(target, subject, source().definition()).stream().filter(name -> !exempt.isBlocked(name));
  }
}
