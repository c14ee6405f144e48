package io.spike.nexus.inspect.exposure;

import io.spike.api.SecretUse.Carried;
import io.spike.api.SecretUse.State;
import io.spike.store.EventStore;
import io.spike.store.metadata.StoredRotation;
import io.spike.store.secret.Secret;
import io.spike.store.secret.VersionEntries;
import java.nio.ByteBuffer;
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
  private final ValueFingerprints fingerprints;
  private final SecretLookup secrets;

  /** Whether a version's values are still in use and, if another version has them, which one ({@code carried}). */
  record VersionExposure(State state, @Nullable Carried carried) {}

  /** The digests of a version's values, by top-level key. */
  private record ValueDigests(Map<String, Set<ByteBuffer>> byKey) {

    List<String> keysWithAny(Set<ByteBuffer> known) {
      return byKey.entrySet().stream().filter(key -> key.getValue().stream().anyMatch(known::contains))
          .map(Map.Entry::getKey).toList();
    }
  }

  ValueExposureCheck(EventStore store, ValueSplitter valueSplitter, SecretLookup secrets) {
    this.store = store;
    this.fingerprints = new ValueFingerprints(store, valueSplitter);
    this.secrets = secrets;
  }

  /** The current state of each of the {@code known} versions of the secret at a full path. */
  Map<Long, VersionExposure> checkVersions(String path, Set<Long> known) {
    Optional<Secret> secret = secrets.find(path).filter(each -> each.isLive() || secrets.current(each).isPresent());
    Map<Long, VersionExposure> found = new HashMap<>();
    known.forEach(version -> found.put(version, GONE));
    if (secret.isPresent() && !known.isEmpty()) {
      LiveVersions liveVersions = new LiveVersions(path, secret.get());
      VersionEntries.of(secret.get(), known, store.log()::requireEntry)
          .forEach((version, entry) -> found.put(version, liveVersions.find(version, entry)));
    }
    return found;
  }

  /**
   * Whether the current version has a fresh value under every secret key, so that it shares none with a removed one.
   * Otherwise regular rotations, which prune old versions, would leave a secret in debt forever.
   */
  boolean isReplacedByRotation(SecretLookup.VersionAt removed) {
    StoredRotation rotation = secrets.rotation(removed.path()).orElse(null);
    if (rotation == null || rotation.mayStillWork(removed.number())) {
      return false;
    }
    Set<String> accountedFor = secrets.ignoredKeys(removed.path());
    accountedFor.addAll(rotation.rule().keys());
    return secrets.current(removed.secret())
        .filter(current -> current.number() == rotation.publishedVersion() && current.number() > removed.number())
        .flatMap(current -> digests(current.sequence()))
        .filter(values -> accountedFor.containsAll(values.byKey.keySet())).isPresent();
  }

  /** The live versions of one secret, each decrypted at most once. */
  private final class LiveVersions {

    private final String path;
    private final Secret secret;
    private final Map<Long, Optional<ValueDigests>> digests = new HashMap<>();

    LiveVersions(String path, Secret secret) {
      this.path = path;
      this.secret = secret;
    }

    VersionExposure find(long version, long entry) {
      if (secrets.current(secret).filter(current -> current.number() == version).isPresent()
          || secrets.mayStillWork(path, version)) {
        return new VersionExposure(State.CURRENT, null);
      }
      Optional<ValueDigests> exposedDigests = digests(entry);
      if (exposedDigests.isEmpty()) {
        return isReplacedByRotation(new SecretLookup.VersionAt(path, secret, version, entry))
            ? GONE
            : assumeStillCurrent();
      }
      Set<ByteBuffer> known = new HashSet<>();
      exposedDigests.get().byKey.values().forEach(known::addAll);
      Optional<VersionExposure> current = secrets.current(secret)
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
      Set<String> ignoredKeys = secrets.ignoredKeys(path);
      List<String> keys = liveDigests.get().keysWithAny(known).stream().filter(key -> !ignoredKeys.contains(key))
          .toList();
      return keys.isEmpty()
          ? Optional.empty()
          : Optional.of(new VersionExposure(state, new Carried(live.number(), keys.size(), keys, false)));
    }

    private VersionExposure assumeStillCurrent() {
      return new VersionExposure(State.CURRENT, new Carried(
          secrets.current(secret).map(Secret.Version::number).orElse(secret.current()), 0, List.of(), true));
    }
  }

  /** Of the version that an entry wrote; empty if its value was destroyed or pruned. */
  private Optional<ValueDigests> digests(long entry) {
    return fingerprints.of(entry).map(values -> {
      Map<String, Set<ByteBuffer>> byKey = new TreeMap<>();
      values.forEach(each -> byKey.computeIfAbsent(each.key(), _ -> new HashSet<>()).add(each.digest()));
      return new ValueDigests(byKey);
    });
  }
}
