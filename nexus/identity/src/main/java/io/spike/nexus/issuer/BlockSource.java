package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.UpgradeEntry;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A definition of an issuer whose blocks can apply at other issuers. Thread-safe.
 *
 * @param retiredAt when it was deleted or replaced; null if it is current
 * @param endedWithIssuer whether it was deleted at a feature level at which that lifted its blocks
 */
record BlockSource(TrustedIssuer issuer, @Nullable Instant retiredAt, boolean endedWithIssuer) {
  /** The current and the retired definitions of a tenant, as of the entry at {@code upTo}. */
  static List<BlockSource> allOf(EventStore store, IssuerRegistry registry, int tenant, long upTo) {
    List<BlockSource> found = new ArrayList<>();
    store.issuers().definitionSequences(tenant, upTo)
        .forEach(entry -> found.add(new BlockSource(registry.loadFromEntry(entry), null, false)));
    store.issuers().deletionSequences(tenant).stream().filter(entry -> entry <= upTo)
        .forEach(entry -> found.add(retiredBy(store, registry, entry)));
    found.addAll(found.stream().flatMap(source -> source.issuer.predecessors().stream())
        .map(entry -> retiredBy(store, registry, entry)).toList());
    return found;
  }

  /** @param entry a deletion, or a definition that was replaced */
  static BlockSource retiredBy(EventStore store, IssuerRegistry registry, long entry) {
    Header header = store.log().requireEntry(entry).header();
    boolean isDeletion = header.kind() == EntryKind.ISSUER_DELETED;
    long upgrade = UpgradeEntry.sequenceOf(store, FeatureLevel.LASTING_BLOCKS);
    return new BlockSource(registry.loadFromEntry(isDeletion ? header.previousSequence() : entry),
        Clocks.instant(header.logTime()), isDeletion && (upgrade == 0 || entry < upgrade));
  }

  /** Whether its blocks apply at {@code target}. A retired one also covers the issuer that has its name now. */
  boolean reaches(Issuer target) {
    Issuer source = issuer.definition();
    return ProviderAccounts.reaches(source, target) || (retiredAt != null && hasNameOf(target)
        && ProviderAccounts.isForPeople(source) && !target.isAppRole() && source.issuer().equals(target.issuer()));
  }

  boolean hasNameOf(Issuer other) {
    return issuer.definition().tenant().equals(other.tenant()) && issuer.definition().name().equals(other.name());
  }
}
