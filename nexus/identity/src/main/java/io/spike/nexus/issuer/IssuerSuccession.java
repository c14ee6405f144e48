package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.LoginBlock;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.issuer.IssuerHead;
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

  /** The blocks that a new issuer takes over from the last one with its name, provider and subject claim. */
  List<LoginBlock> blocksFor(Issuer created) {
    long deletion = registry.readableTenant(created.tenant())
        .map(tenant -> store.issuers().head(tenant, created.name()).lastSequence()).orElse(0L);
    if (deletion == 0) {
      return List.of();
    }
    TrustedIssuer deleted = BlockSource.retiredBy(store, registry, deletion).issuer();
    return Stream.concat(Stream.of(deletion), deleted.predecessors().reversed().stream())
        .map(entry -> BlockSource.retiredBy(store, registry, entry))
        .filter(source -> hasSameSubjects(source.issuer().definition(), created)).limit(1)
        .flatMap(source -> stillBlocked(source, created)).map(subject -> new LoginBlock(subject, null)).toList();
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
