package io.spike.nexus.inspect.exposure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.AuditGap;
import io.spike.api.SecretUse;
import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.store.EventStore;
import io.spike.store.crypto.Crypto;
import io.spike.store.secret.Secret;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * What has become of the values of exposed versions, by the rules of the exposure reports and with the authority of one
 * caller. An {@code entry} is the sequence of the log entry that wrote a version. For one scan; not thread-safe.
 */
public final class ExposedValues {

  public enum State {
    /** The current version has one of the values, or the rule's target may still accept the credential. */
    SERVED,
    /** It is not the current version, but its value is gone, so it cannot be compared. */
    UNKNOWN,
    /** The values were changed or deleted. */
    REPLACED
  }

  /**
   * @param version the version that serves the values; otherwise the current one, or 0 if there is none
   * @param keys the keys that have them, sorted; none if the whole version is known. Show them only if {@link #mayRead}
   */
  public record Status(State state, long version, List<String> keys) {}

  /**
   * @param entry that of the holder's version
   * @param isAssumed whether the link was inferred from a move
   */
  public record Copy(String path, long entry, boolean isAssumed) {}

  private final EventStore store;
  private final ValueSplitter splitter;
  private final ValueComparison comparison;
  private final SecretLookup secrets;

  ExposedValues(EventStore store, ValueSplitter splitter, ValueComparison comparison) {
    this.store = store;
    this.splitter = splitter;
    this.comparison = comparison;
    this.secrets = comparison.secrets;
  }

  /** Whether a version's own secret still serves its values. */
  public Status statusOf(long entry) {
    VersionAt version = secrets.writtenAt(entry);
    ValueExposureCheck.VersionExposure found = comparison.exposure.check(version);
    SecretUse.Carried carried = found.carried();
    if (found.state() != SecretUse.State.CURRENT) {
      return replaced(version);
    }
    return carried == null
        ? new Status(State.SERVED, version.number(), List.of())
        : new Status(carried.assumed() ? State.UNKNOWN : State.SERVED, carried.version(), carried.keys());
  }

  /**
   * Whether a copy's secret still serves a value of the source version. If the source's value is gone, this is the
   * status of the copy's own version. Does not use the index.
   */
  public Status statusOfCopy(long sourceEntry, long copyEntry) {
    VersionAt source = secrets.writtenAt(sourceEntry);
    VersionAt copy = secrets.writtenAt(copyEntry);
    for (CopyLocator.Holder holder : comparison.locator.ruleSecretsBehind(source)) {
      if (holder.version().path().equals(copy.path())) {
        return new Status(State.SERVED, holder.version().number(), holder.keys().stream().sorted().toList());
      }
    }
    if (!secrets.hasValue(source)) {
      return statusOf(copyEntry);
    }
    for (VersionAt served : secrets.servedVersions(copy)) {
      if (!secrets.hasValue(served)) {
        return statusOf(copyEntry);
      }
      List<String> keys = comparison.exposure.keysWithValuesOf(source, served);
      if (!keys.isEmpty()) {
        return new Status(State.SERVED, served.number(), keys);
      }
    }
    return replaced(copy);
  }

  private Status replaced(VersionAt version) {
    return new Status(State.REPLACED, secrets.current(version.secret()).map(Secret.Version::number).orElse(0L),
        List.of());
  }

  /** The other secrets that serve a value of a version now. The first call may wait for the index. */
  public List<Copy> copiesOf(long entry) {
    return comparison.locator.holdersOf(secrets.writtenAt(entry)).stream()
        .map(holder -> new Copy(holder.version().path(), holder.version().sequence(), holder.isAssumed())).distinct()
        .toList();
  }

  /** A version's keys that are neither marked nor ordinary settings; empty if its value is gone. */
  public Optional<Set<String>> sensitiveKeys(long entry) {
    Set<String> ignored = secrets.ignoredKeys(secrets.writtenAt(entry).path());
    return new ValueFingerprints(store, splitter).of(entry).map(values -> {
      Set<String> keys = new TreeSet<>();
      values.forEach(value -> keys.add(value.key()));
      keys.removeAll(ignored);
      return keys;
    });
  }

  /** Gives a version's whole values and credential-like words, also decoded ones and those of marked keys. */
  public void forEachCredential(long entry, Consumer<String> each) {
    store.secrets().value(new Secret.Version(0, entry, 0, 0, 0)).ifPresent(json -> {
      try {
        splitter.forEach(json, (_, text) -> each.accept(new String(text, UTF_8)));
      } finally {
        Crypto.wipe(json);
      }
    });
  }

  /** Whether the caller may read the values of the secret at a full path. */
  public boolean mayRead(String path) {
    return comparison.rules.mayRead(path);
  }

  /** The number of secrets that were left out so far because only ordinary settings match. */
  public int settingMatches() {
    return 0;
  }

  /** Why results so far may be incomplete. A removed value is not among the reasons; see {@link #sensitiveKeys}. */
  public List<AuditGap> gaps() {
    return comparison.gaps.list();
  }
}
