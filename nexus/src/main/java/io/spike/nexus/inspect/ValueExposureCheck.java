package io.spike.nexus.inspect;

import io.spike.api.SecretUse.Carried;
import io.spike.api.SecretUse.State;
import io.spike.store.EventStore;
import io.spike.store.crypto.Crypto;
import io.spike.store.secret.Secret;
import io.spike.store.secret.VersionEntries;
import io.spike.store.tenant.TenantPath;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether a leaked version's values are still in use, that is, whether a live version of the secret has any
 * of them. It compares the values, so it does not matter how they got into another version or under which key. Keeps
 * only salted digests, for one query. Not thread-safe.
 */
final class ValueExposureCheck {

  private static final VersionExposure GONE = new VersionExposure(State.GONE, null);

  private final EventStore store;
  private final SecretUsageReport.ValueSplitter valueSplitter;
  private final Set<String> ignoredKeys;
  private final byte[] salt = Crypto.random(Crypto.KEY_BYTES);

  /** Whether a version's values are still in use and, if another version has them, which one ({@code carried}). */
  record VersionExposure(State state, @Nullable Carried carried) {}

  /** The digests of a version's values, by top-level key. */
  private record ValueDigests(Map<String, Set<ByteBuffer>> byKey) {

    List<String> keysWithAny(Set<ByteBuffer> known) {
      return byKey.entrySet().stream().filter(key -> key.getValue().stream().anyMatch(known::contains))
          .map(Map.Entry::getKey).toList();
    }
  }

  /** @param ignoredKeys keys of live versions whose values do not count */
  ValueExposureCheck(EventStore store, SecretUsageReport.ValueSplitter valueSplitter, Collection<String> ignoredKeys) {
    this.valueSplitter = valueSplitter;
    this.store = store;
    this.ignoredKeys = Set.copyOf(ignoredKeys);
  }

  /** The current state of each of the {@code known} versions of the secret at a full path. */
  Map<Long, VersionExposure> checkVersions(String path, Set<Long> known) {
    Optional<Secret> secret = TenantPath.find(path)
        .flatMap(secretPath -> store.tenants().number(secretPath.tenant()).filter(store.keys()::isTenantLoaded)
            .flatMap(tenant -> store.secrets().find(tenant, secretPath.path())))
        .filter(Secret::isLive);
    Map<Long, VersionExposure> found = new HashMap<>();
    known.forEach(version -> found.put(version, GONE));
    if (secret.isPresent() && !known.isEmpty()) {
      LiveVersions liveVersions = new LiveVersions(secret.get());
      VersionEntries.of(secret.get(), known, store.log()::requireEntry)
          .forEach((version, entry) -> found.put(version, liveVersions.find(version, entry)));
    }
    return found;
  }

  /** The live versions of one secret, each decrypted at most once. */
  private final class LiveVersions {

    private final Secret secret;
    private final Map<Long, Optional<ValueDigests>> digests = new HashMap<>();

    LiveVersions(Secret secret) {
      this.secret = secret;
    }

    VersionExposure find(long version, long entry) {
      if (version == secret.current()) {
        return new VersionExposure(State.CURRENT, null);
      }
      Optional<ValueDigests> exposedDigests = digests(entry);
      if (exposedDigests.isEmpty()) {
        return assumeStillCurrent();
      }
      Set<ByteBuffer> known = new HashSet<>();
      exposedDigests.get().byKey.values().forEach(known::addAll);
      Optional<VersionExposure> current = secret.live(0)
          .flatMap(live -> findReusedValues(live, known, State.CURRENT));
      if (current.isPresent() || secret.live(version).isPresent()) {
        return current.orElse(new VersionExposure(State.LIVE, null));
      }
      return secret.versions().reversed().stream().filter(Secret.Version::live)
          .flatMap(live -> findReusedValues(live, known, State.LIVE).stream()).findFirst().orElse(GONE);
    }

    private Optional<VersionExposure> findReusedValues(Secret.Version live, Set<ByteBuffer> known, State state) {
      Optional<ValueDigests> liveDigests = digests.computeIfAbsent(live.sequence(), ValueExposureCheck.this::digests);
      if (liveDigests.isEmpty()) {
        // Destroyed since the secret was loaded.
        return Optional.of(assumeStillCurrent());
      }
      List<String> keys = liveDigests.get().keysWithAny(known).stream().filter(key -> !ignoredKeys.contains(key))
          .toList();
      return keys.isEmpty()
          ? Optional.empty()
          : Optional.of(new VersionExposure(state, new Carried(live.number(), keys.size(), keys, false)));
    }

    private VersionExposure assumeStillCurrent() {
      return new VersionExposure(State.CURRENT, new Carried(secret.current(), 0, List.of(), true));
    }
  }

  /** Of the version that an entry wrote; empty if its value was destroyed or pruned. */
  private Optional<ValueDigests> digests(long entry) {
    return store.secrets().value(new Secret.Version(0, entry, 0, 0, 0)).map(json -> {
      Map<String, Set<ByteBuffer>> byKey = new TreeMap<>();
      try {
        valueSplitter.forEach(json, (key, text) -> {
          if (text.length > 0) {
            byKey.computeIfAbsent(key, _ -> new HashSet<>()).add(ByteBuffer.wrap(Crypto.sha256(salt, text)));
          }
        });
      } finally {
        Crypto.wipe(json);
      }
      return new ValueDigests(byKey);
    });
  }
}
