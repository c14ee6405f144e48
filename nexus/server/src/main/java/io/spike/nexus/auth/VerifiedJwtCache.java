package io.spike.nexus.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.identity.SpiffeId;
import io.spike.store.crypto.Crypto;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Caches the hashes of JWT-SVIDs that the Workload API recently accepted, because each validation costs a workload
 * attestation. Thread-safe, bounded.
 */
final class VerifiedJwtCache {

  /** How long a JWT-SVID may still be accepted after its signing key has left the bundle. */
  static final Duration MAX_AGE = Duration.ofSeconds(10);
  static final int MAX_ENTRIES = 10_000;

  private final InstantSource clock;
  private final SequencedMap<String, CacheEntry> entriesByHash = new LinkedHashMap<>();

  private record CacheEntry(SpiffeId id, Instant validFrom, Instant validUntil) {}

  VerifiedJwtCache(InstantSource clock) {
    this.clock = clock;
  }

  Optional<SpiffeId> find(String svid) {
    String hash = hash(svid);
    Instant now = clock.instant();
    synchronized (entriesByHash) {
      return Optional.ofNullable(entriesByHash.get(hash))
          .filter(entry -> !now.isBefore(entry.validFrom) && now.isBefore(entry.validUntil)).map(CacheEntry::id);
    }
  }

  /** Remembers a JWT-SVID that was just verified, never past its expiry. */
  void add(String svid, SpiffeId id) {
    Instant now = clock.instant();
    Instant maxAgeDeadline = now.plus(MAX_AGE);
    Instant expiry = UnverifiedJwt.expiry(svid).orElse(now);
    String hash = hash(svid);
    synchronized (entriesByHash) {
      entriesByHash.putLast(hash, new CacheEntry(id, now, expiry.isBefore(maxAgeDeadline) ? expiry : maxAgeDeadline));
      if (entriesByHash.size() > MAX_ENTRIES) {
        entriesByHash.pollFirstEntry();
      }
    }
  }

  private static String hash(String svid) {
    return HexFormat.of().formatHex(Crypto.sha256(svid.getBytes(UTF_8)));
  }
}
