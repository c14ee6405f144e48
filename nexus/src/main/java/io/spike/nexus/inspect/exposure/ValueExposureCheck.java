package io.spike.nexus.inspect.exposure;

import io.spike.api.DerivedKey;
import io.spike.api.RotationRule;
import io.spike.api.SecretUse.Carried;
import io.spike.api.SecretUse.State;
import io.spike.nexus.secret.LiveCredentials;
import io.spike.store.EventStore;
import io.spike.store.secret.Secret;
import io.spike.store.secret.VersionEntries;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

    Set<ByteBuffer> all() {
      return byKey.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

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
    Optional<Secret> secret = secrets.find(path).filter(each -> mayBeInUse(path, each));
    Map<Long, VersionExposure> found = new HashMap<>();
    known.forEach(version -> found.put(version, GONE));
    if (secret.isPresent() && !known.isEmpty()) {
      LiveVersions liveVersions = new LiveVersions(path, secret.get());
      VersionEntries.of(secret.get(), known, store.log()::requireEntry)
          .forEach((version, entry) -> found.put(version, liveVersions.find(version, entry)));
    }
    return found;
  }

  VersionExposure check(SecretLookup.VersionAt known) {
    return mayBeInUse(known.path(), known.secret())
        ? new LiveVersions(known.path(), known.secret()).find(known.number(), known.sequence())
        : GONE;
  }

  private boolean mayBeInUse(String path, Secret secret) {
    return isServed(secret) || secrets.credentials(path).isPresent() || !secrets.derivationsIn(path).isEmpty();
  }

  /** The keys under which a version has values of another secret's version. */
  List<String> keysWithValuesOf(SecretLookup.VersionAt source, SecretLookup.VersionAt holder) {
    Set<ByteBuffer> known = digests(source.sequence()).map(values -> {
      values.byKey.keySet().removeAll(secrets.ignoredKeys(source.path()));
      return values.all();
    }).orElse(Set.of());
    Set<String> ignored = secrets.ignoredKeys(holder.path());
    return digests(holder.sequence()).stream().flatMap(values -> values.keysWithAny(known).stream())
        .filter(key -> !ignored.contains(key)).toList();
  }

  /**
   * Whether the current version has a fresh value under every secret key, so that it shares none with a removed one.
   * Otherwise regular rotations, which prune old versions, would leave a secret in debt forever.
   */
  boolean isReplacedByRotation(SecretLookup.VersionAt removed) {
    Secret.Version current = secrets.current(removed.secret()).filter(each -> each.number() > removed.number())
        .orElse(null);
    if (current == null) {
      return false;
    }
    Set<String> fresh = new HashSet<>();
    secrets.credentials(removed.path())
        .filter(each -> !each.mayStillWork(removed.number()) && !each.mayRepeat(removed.number())
            && current.number() == each.stored().publishedVersion())
        .map(each -> each.stored().rule()).ifPresent(rule -> {
          fresh.addAll(rule.keys());
          rule.derivedKeysIn("").forEach(derived -> fresh.add(derived.key()));
        });
    secrets.derivationsIn(removed.path()).stream()
        .filter(each -> mayHaveLiveCredential(each, current.created()) && !mayHaveLiveCredential(each, timeOf(removed)))
        .forEach(each -> fresh.add(each.stored().key().key()));
    if (fresh.isEmpty()) {
      return false;
    }
    fresh.addAll(secrets.ignoredKeys(removed.path()));
    return digests(current.sequence()).filter(values -> fresh.containsAll(values.byKey.keySet())).isPresent();
  }

  /** The derived keys through which a version may reveal another secret's credential that has not been revoked. */
  List<SecretLookup.Derivation> liveDerivations(SecretLookup.VersionAt version) {
    return secrets.derivationsIn(version.path()).stream()
        .filter(each -> each.stored().key().isSecret(each.credentials().stored().rule()))
        .filter(each -> mayHaveLiveCredential(each, timeOf(version))
            && digests(version.sequence()).map(values -> values.byKey.containsKey(each.stored().key().key()))
                .orElse(true))
        .toList();
  }

  /** Decided by time, so that it holds after the derived version was destroyed. */
  private boolean mayHaveLiveCredential(SecretLookup.Derivation derived, long writtenAt) {
    long time = derived.stored().isActive() ? writtenAt : Math.min(writtenAt, derived.stored().removedAt());
    return derived.credentials().mayBeKnownAt(time) && !isGeneratedAfter(derived.credentials(), time);
  }

  /** Without a target no credentials are listed, so only the values tell an edit of another key from a rollback. */
  private boolean isGeneratedAfter(LiveCredentials source, long time) {
    RotationRule rule = source.stored().rule();
    Secret secret = source.secret().stored();
    if (secret == null || !rule.target().isEmpty() || source.stored().publishedVersion() == 0) {
      return false;
    }
    return secret.version(source.stored().publishedVersion()).filter(version -> version.created() > time)
        .flatMap(version -> digests(version.sequence()))
        .flatMap(published -> secret.live(0).flatMap(version -> digests(version.sequence()))
            .filter(current -> current.keysWithAny(published.all()).containsAll(rule.keys())))
        .isPresent();
  }

  /** An imported version keeps its time only while it is listed. That of its entry is later, which errs toward debt. */
  private long timeOf(SecretLookup.VersionAt version) {
    return version.secret().version(version.number()).map(Secret.Version::created)
        .orElseGet(() -> store.log().latestTimeOf(version.sequence()));
  }

  private boolean isServed(Secret secret) {
    return secret.isLive() || secrets.current(secret).isPresent();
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
          || hasLiveCredential(version, entry)) {
        return new VersionExposure(State.CURRENT, null);
      }
      if (!isServed(secret)) {
        return GONE;
      }
      Optional<ValueDigests> exposedDigests = digests(entry);
      if (exposedDigests.isEmpty()) {
        return isReplacedByRotation(new SecretLookup.VersionAt(path, secret, version, entry))
            ? GONE
            : assumeStillCurrent();
      }
      Set<ByteBuffer> known = exposedDigests.get().all();
      Optional<VersionExposure> current = secrets.current(secret)
          .flatMap(live -> findReusedValues(live, known, State.CURRENT));
      if (current.isPresent() || secret.live(version).isPresent()) {
        return current.orElse(new VersionExposure(State.LIVE, null));
      }
      return secret.versions().reversed().stream().filter(Secret.Version::live)
          .flatMap(live -> findReusedValues(live, known, State.LIVE).stream()).findFirst().orElse(GONE);
    }

    /** Deleting or replacing a version revokes nothing, and a rollback publishes a credential under a second number. */
    private boolean hasLiveCredential(long version, long entry) {
      if (!liveDerivations(new SecretLookup.VersionAt(path, secret, version, entry)).isEmpty()) {
        return true;
      }
      LiveCredentials credentials = secrets.credentials(path).orElse(null);
      if (credentials == null) {
        return false;
      }
      if (credentials.mayStillWork(version)) {
        return true;
      }
      ValueDigests known = digests(entry).orElse(null);
      if (known == null || credentials.hasRemovedValue()) {
        return credentials.mayRepeat(version);
      }
      RotationRule rule = credentials.stored().rule();
      List<String> keys = Stream.concat(rule.keys().stream(),
          rule.derivedKeysIn("").stream().filter(derived -> derived.isSecret(rule)).map(DerivedKey::key)).toList();
      return secret.versions().stream()
          .filter(other -> other.number() != secret.current() && credentials.mayStillWork(other.number()))
          .flatMap(other -> digests.computeIfAbsent(other.sequence(), ValueExposureCheck.this::digests).stream())
          .anyMatch(other -> !Collections.disjoint(other.keysWithAny(known.all()), keys));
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
