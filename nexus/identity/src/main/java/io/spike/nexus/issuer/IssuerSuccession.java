package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.LoginBlock;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.issuer.IssuerHead;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Keeps an issuer's blocks in force when it is created again, or gets another provider, keys or client. Thread-safe. */
record IssuerSuccession(EventStore store, IssuerRegistry registry) {
  /** The {@link StoredIssuer#predecessors} of the definition that follows {@code head}. */
  List<Long> predecessorsOf(IssuerHead head, Issuer next) {
    if (head.lastSequence() == 0 || store.state().requireCluster().featureLevel() < FeatureLevel.LASTING_BLOCKS) {
      return List.of();
    }
    TrustedIssuer last = BlockSource.retiredBy(store, registry, head.lastSequence()).issuer();
    boolean isRetired = !last.definition().blocks().isEmpty()
        && (!head.exists() || !LiftedBlocks.hasSameReach(last.definition(), next));
    return Stream.concat(last.predecessors().stream(), Stream.of(head.lastSequence()).filter(_ -> isRetired)).toList();
  }

  /** The blocks that a new issuer takes over in its tenant. As its own, they are listed, and a tenant move compares them. */
  List<LoginBlock> blocksFor(Issuer created) {
    Stream<String> ofProvider = registry.readableTenant(created.tenant()).filter(_ -> !created.isAppRole()).stream()
        .flatMap(tenant -> Stream.concat(ofPeople(tenant, created), ofWorkloads(tenant, created)));
    return Stream.concat(ofNamesake(created), ofProvider).map(subject -> new LoginBlock(subject, null)).toList();
  }

  /** Those that it would inherit from a retired definition. */
  private Stream<String> ofPeople(int tenant, Issuer created) {
    return InheritedBlocks.load(store, registry, tenant, created, GroupDirectory.LATEST).stream()
        .filter(
            each -> each.origin().retiredAt() != null && each.source().definition().tenant().equals(created.tenant()))
        .flatMap(each -> each.blockedSubjects()
            .flatMap(subject -> each.accounts().translate(each.source().definition(), subject, created).stream())
            // An earlier address of the account may be someone else's now.
            .filter(name -> each.blockedLogins(name).findAny().isPresent()));
  }

  /** Issuers for workloads inherit nothing from each other, but a new one may replace a deleted one. */
  private Stream<String> ofWorkloads(int tenant, Issuer created) {
    List<BlockSource> all = BlockSource.allOf(store, registry, tenant, GroupDirectory.LATEST);
    return all.stream()
        .filter(source -> !source.endedWithIssuer() && !source.hasNameOf(created)
            && !store.issuers().head(tenant, source.issuer().definition().name()).exists()
            && hasSameWorkloads(source.issuer(), created))
        .flatMap(source -> source.issuer().definition().blockedSubjects().stream()
            .filter(subject -> all.stream().noneMatch(other -> hasLifted(other.issuer(), source, subject))));
  }

  private static boolean hasLifted(TrustedIssuer other, BlockSource source, String subject) {
    Instant retiredAt = source.retiredAt();
    return retiredAt != null && other.ownBlocks().unblockedAt(subject).filter(retiredAt::isBefore).isPresent()
        && (source.hasNameOf(other.definition()) || hasSameWorkloads(source.issuer(), other.definition()));
  }

  /** Two Kubernetes clusters often have the same {@code iss}, and differ only in their keys. */
  private static boolean hasSameWorkloads(TrustedIssuer source, Issuer other) {
    Issuer one = source.definition();
    return !one.isAppRole() && !ProviderAccounts.isForPeople(one) && one.issuer().equals(other.issuer())
        && IssuerNames.subjectClaimName(one).equals(IssuerNames.subjectClaimName(other))
        && (!Collections.disjoint(KeySourceIds.of(one), KeySourceIds.of(other))
            || (source.ciService().isPresent() && (one.keys().isEmpty() || other.keys().isEmpty())));
  }

  /** Those of the last issuer with its name, provider and subject claim. */
  private Stream<String> ofNamesake(Issuer created) {
    long deletion = registry.readableTenant(created.tenant())
        .map(tenant -> store.issuers().head(tenant, created.name()).lastSequence()).orElse(0L);
    if (deletion == 0) {
      return Stream.empty();
    }
    TrustedIssuer deleted = BlockSource.retiredBy(store, registry, deletion).issuer();
    return Stream.concat(Stream.of(deletion), deleted.predecessors().reversed().stream())
        .map(entry -> BlockSource.retiredBy(store, registry, entry))
        .filter(source -> hasSameSubjects(source.issuer().definition(), created)).limit(1)
        .flatMap(source -> stillBlocked(source, created));
  }

  private static boolean hasSameSubjects(Issuer one, Issuer other) {
    return one.type().equals(other.type()) && AccountDirectory.linksOf(one).equals(AccountDirectory.linksOf(other));
  }

  /** A person may have been unblocked since, at another issuer of the provider. */
  private Stream<String> stillBlocked(BlockSource source, Issuer created) {
    Issuer earlier = source.issuer().definition();
    if (source.endedWithIssuer() || !source.reaches(created)) {
      return earlier.blockedSubjects().stream();
    }
    return InheritedBlocks
        .load(store, registry, registry.readableTenant(created.tenant()).orElseThrow(), created, GroupDirectory.LATEST)
        .stream().filter(each -> each.isFrom(earlier)).flatMap(InheritedBlocks::blockedSubjects);
  }
}
