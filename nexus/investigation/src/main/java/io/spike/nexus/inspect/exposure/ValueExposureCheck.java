package io.spike.nexus.inspect.exposure;

import io.spike.api.DerivedKey;
import io.spike.api.RotationRule;
import io.spike.api.SecretUse.Carried;
import io.spike.api.SecretUse.State;
import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.nexus.inspect.value.ValueMatch;
import io.spike.nexus.inspect.value.VersionValues;
import io.spike.nexus.secret.LiveCredentials;
import io.spike.store.EventStore;
import io.spike.store.secret.Secret;
import io.spike.store.secret.VersionEntries;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Determines whether a leaked version's values are still in use, that is, whether a live version of the secret has any
 * of them. It compares the values, so it does not matter how they got into another version or under which key. For one
 * query; not thread-safe.
 */
final class ValueExposureCheck {

  private static final VersionExposure GONE = new VersionExposure(State.GONE, null);

  private final EventStore store;
  private final VersionComparer comparer;
  private final SecretLookup secrets;
  private final boolean countsSettings;

  /**
   * Whether a version's values are still in use and, if another version has them, which one ({@code carried}).
   *
   * @param sharesOnlySettings whether it would be current if ordinary settings counted
   */
  record VersionExposure(State state, @Nullable Carried carried, boolean sharesOnlySettings) {

    VersionExposure(State state, @Nullable Carried carried) {
      this(state, carried, false);
    }
  }

  ValueExposureCheck(EventStore store, VersionComparer comparer, SecretLookup secrets, boolean countsSettings) {
    this.store = store;
    this.comparer = comparer;
    this.secrets = secrets;
    this.countsSettings = countsSettings;
  }

  /** The current state of each of the {@code known} versions of the secret at a full path. */
  Map<Long, VersionExposure> checkVersions(String path, Set<Long> known) {
    Optional<Secret> secret = secrets.find(path).filter(each -> mayBeInUse(path, each));
    Map<Long, VersionExposure> found = new HashMap<>();
    known.forEach(version -> found.put(version, GONE));
    if (secret.isPresent() && !known.isEmpty()) {
      VersionEntries.of(secret.get(), known, store.log()::requireEntry)
          .forEach((version, entry) -> found.put(version, find(new VersionAt(path, secret.get(), version, entry))));
    }
    return found;
  }

  VersionExposure check(VersionAt known) {
    return mayBeInUse(known.path(), known.secret()) ? find(known) : GONE;
  }

  private boolean mayBeInUse(String path, Secret secret) {
    return isServed(secret) || secrets.credentials(path).isPresent() || !secrets.derivationsIn(path).isEmpty();
  }

  /**
   * Whether the current version has a fresh value under every key that is neither marked nor an ordinary setting, so
   * that it shares no credential with a removed one.
   * Otherwise regular rotations, which prune old versions, would leave a secret in debt forever.
   */
  boolean isReplacedByRotation(VersionAt removed) {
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
    return comparer.valuesOf(current.sequence())
        .filter(values -> fresh.containsAll(countsSettings ? values.keys() : values.sensitiveKeys())).isPresent();
  }

  /** The derived keys through which a version may reveal another secret's credential that has not been revoked. */
  List<SecretLookup.Derivation> liveDerivations(VersionAt version) {
    return secrets.derivationsIn(version.path()).stream()
        .filter(each -> each.stored().key().isSecret(each.credentials().stored().rule()))
        .filter(each -> mayHaveLiveCredential(each, timeOf(version))
            && comparer.valuesOf(version.sequence()).map(values -> values.keys().contains(each.stored().key().key()))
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
        .flatMap(version -> comparer.valuesOf(version.sequence()))
        .flatMap(published -> secret.live(0).flatMap(version -> comparer.valuesOf(version.sequence()))
            .filter(current -> current.keysEqualTo(published).containsAll(rule.keys())))
        .isPresent();
  }

  /** An imported version keeps its time only while it is listed. That of its entry is later, which errs toward debt. */
  private long timeOf(VersionAt version) {
    return version.secret().version(version.number()).map(Secret.Version::created)
        .orElseGet(() -> store.log().latestTimeOf(version.sequence()));
  }

  private boolean isServed(Secret secret) {
    return secret.isLive() || secrets.current(secret).isPresent();
  }

  private VersionExposure find(VersionAt known) {
    Secret secret = known.secret();
    Optional<Secret.Version> current = secrets.current(secret);
    if (current.filter(each -> each.number() == known.number()).isPresent()) {
      boolean isHarmless = !countsSettings && comparer.hasOnlyMarkedValues(known)
          && secrets.credentials(known.path()).isEmpty() && !hasLiveCredential(known);
      return new VersionExposure(isHarmless ? State.LIVE : State.CURRENT, null);
    }
    if (hasLiveCredential(known)) {
      return new VersionExposure(State.CURRENT, null);
    }
    if (!isServed(secret)) {
      return GONE;
    }
    if (comparer.valuesOf(known.sequence()).isEmpty()) {
      return isReplacedByRotation(known) ? GONE : assumeStillCurrent(secret);
    }
    VersionExposure inCurrent = current.map(live -> findReusedValues(known, live, State.CURRENT)).orElse(GONE);
    if (inCurrent.state() != State.GONE) {
      return inCurrent;
    }
    VersionExposure inOthers = secret.live(known.number()).isPresent()
        ? new VersionExposure(State.LIVE, null)
        : secret.versions().reversed().stream().filter(Secret.Version::live)
            .map(live -> findReusedValues(known, live, State.LIVE)).filter(each -> each.state() != State.GONE)
            .findFirst().orElse(GONE);
    return new VersionExposure(inOthers.state(), inOthers.carried(), inCurrent.sharesOnlySettings());
  }

  /** Deleting or replacing a version revokes nothing, and a rollback publishes a credential under a second number. */
  boolean hasLiveCredential(VersionAt known) {
    if (!liveDerivations(known).isEmpty()) {
      return true;
    }
    LiveCredentials credentials = secrets.credentials(known.path()).orElse(null);
    if (credentials == null) {
      return false;
    }
    if (credentials.mayStillWork(known.number())) {
      return true;
    }
    VersionValues values = comparer.valuesOf(known.sequence()).orElse(null);
    if (values == null || credentials.hasRemovedValue()) {
      return credentials.mayRepeat(known.number());
    }
    RotationRule rule = credentials.stored().rule();
    List<String> keys = Stream.concat(rule.keys().stream(),
        rule.derivedKeysIn("").stream().filter(derived -> derived.isSecret(rule)).map(DerivedKey::key)).toList();
    // The rule's keys hold credentials, whatever their names, values and marks suggest.
    return known.secret().versions().stream()
        .filter(other -> other.number() != known.secret().current() && credentials.mayStillWork(other.number()))
        .flatMap(other -> Stream.concat(
            comparer.valuesOf(other.sequence()).map(its -> its.keysEqualTo(values)).stream(),
            comparer.compare(known, known.sibling(other)).map(match -> match.keys(false).ofHolder()).stream()))
        .anyMatch(shared -> !Collections.disjoint(shared, keys));
  }

  private VersionExposure findReusedValues(VersionAt known, Secret.Version live, State state) {
    ValueMatch match = comparer.compare(known, known.sibling(live)).orElse(null);
    if (match == null) {
      // Destroyed since the secret was loaded.
      return assumeStillCurrent(known.secret());
    }
    List<String> keys = List.copyOf(match.keys(countsSettings).ofHolder());
    return keys.isEmpty()
        ? new VersionExposure(State.GONE, null, !match.keys(true).isEmpty())
        : new VersionExposure(state, new Carried(live.number(), keys.size(), keys, false));
  }

  private VersionExposure assumeStillCurrent(Secret secret) {
    return new VersionExposure(State.CURRENT,
        new Carried(secrets.current(secret).map(Secret.Version::number).orElse(secret.current()), 0, List.of(), true));
  }
}
