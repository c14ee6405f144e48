package io.spike.nexus.inspect.exposure;

import io.spike.api.AuditGap;
import io.spike.api.SecretUse;
import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.nexus.inspect.value.ValueMatch;
import io.spike.nexus.inspect.value.VersionFields;
import io.spike.nexus.inspect.value.VersionValues;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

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

  /**
   * A version that its secret serves.
   *
   * @param matches see {@link ValueMatch#matches}
   */
  public record Shared(String path, long version, long entry, boolean isCurrent, Map<Long, Set<String>> matches) {}

  final ValueComparison comparison;
  private final SecretLookup secrets;

  ExposedValues(ValueComparison comparison) {
    this.comparison = comparison;
    this.secrets = comparison.secrets;
  }

  /** Whether a version's own secret still serves its values. */
  public Status statusOf(long entry) {
    VersionAt version = secrets.writtenAt(entry);
    ValueExposureCheck.VersionExposure found = comparison.exposure.check(version);
    SecretUse.Carried carried = found.carried();
    if (found.state() != SecretUse.State.CURRENT) {
      return replaced(version, found.sharesOnlySettings());
    }
    comparison.settingMatches.exclude(version.path());
    return carried == null
        ? new Status(State.SERVED, version.number(), List.of())
        : new Status(carried.assumed() ? State.UNKNOWN : State.SERVED, carried.version(), carried.keys());
  }

  /**
   * Whether a copy's secret still serves a value of the source version. If the source's value is gone, or the two may
   * not be compared, this is the status of the copy's own version. Does not use the index. A caller who may not read both
   * gets {@code REPLACED} and a gap for a value inside a text.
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
    boolean sharesSettings = false;
    for (VersionAt served : secrets.servedVersions(copy)) {
      // Otherwise whoever may write the copy could test guesses of the source's other values.
      if (!comparison.rules.mayCompare(source, served, () -> comparison.locator.readsOf(source))) {
        comparison.gaps.addNotCompared(TenantPath.tenantOfPrefix(copy.path()));
        return statusOf(copyEntry);
      }
      ValueMatch match = comparison.comparer.compare(source, served).orElse(null);
      if (match == null) {
        return statusOf(copyEntry);
      }
      if (!match.keys(false).isEmpty()) {
        comparison.settingMatches.exclude(copy.path());
        return new Status(State.SERVED, served.number(), List.copyOf(match.keys(false).ofHolder()));
      }
      sharesSettings |= !match.keys(true).isEmpty();
    }
    return replaced(copy, sharesSettings);
  }

  private Status replaced(VersionAt version, boolean sharesSettings) {
    if (sharesSettings) {
      comparison.settingMatches.add(version.path());
    }
    return new Status(State.REPLACED, secrets.current(version.secret()).map(Secret.Version::number).orElse(0L),
        List.of());
  }

  /** The other secrets that serve a value of a version now. The first call may wait for the index. */
  public List<Copy> copiesOf(long entry) {
    Set<Copy> copies = new LinkedHashSet<>();
    for (CopyLocator.Holder holder : comparison.locator.holdersOf(secrets.writtenAt(entry))) {
      String path = holder.version().path();
      if (holder.isSetting()) {
        comparison.settingMatches.add(path);
      } else {
        comparison.settingMatches.exclude(path);
        copies.add(new Copy(path, holder.version().sequence(), holder.isAssumed()));
      }
    }
    return List.copyOf(copies);
  }

  /** The values of a version that the secret of {@code holderEntry} serves; empty if that cannot be compared in full. */
  public Optional<List<Shared>> shared(long sourceEntry, long holderEntry) {
    VersionAt source = secrets.writtenAt(sourceEntry);
    List<Shared> found = new ArrayList<>();
    for (VersionAt served : secrets.servedVersions(secrets.writtenAt(holderEntry))) {
      boolean mayCompare = served.path().equals(source.path())
          || comparison.rules.mayCompare(source, served, () -> comparison.locator.readsOf(source));
      ValueMatch match = mayCompare ? comparison.comparer.compare(source, served).orElse(null) : null;
      if (match == null || !match.isComplete()) {
        return Optional.empty();
      }
      found.add(new Shared(served.path(), served.number(), served.sequence(),
          secrets.current(served.secret()).filter(each -> each.number() == served.number()).isPresent(),
          match.matches()));
    }
    return Optional.of(found);
  }

  /** Empty if the value is gone. Show nothing of it unless {@link #mayRead}. */
  public Optional<VersionFields> fieldsOf(long entry) {
    return comparison.comparer.withFields(secrets.writtenAt(entry)).map(VersionValues::fields);
  }

  /** Of a credential that the caller has given. Compare them only with what it may read. */
  public VersionFields fieldsOfValue(String credential) {
    return comparison.fingerprints.withFields(credential).fields();
  }

  public boolean hasOnlyMarkedValues(long entry) {
    return comparison.comparer.hasOnlyMarkedValues(secrets.writtenAt(entry));
  }

  /** Whether a version reveals a credential that a rotation rule has not revoked. */
  public boolean hasLiveCredential(long entry) {
    return comparison.exposure.hasLiveCredential(secrets.writtenAt(entry));
  }

  /** The entry of the next kept version, if it may have values of this removed one. */
  public Optional<Long> successorOf(long removedEntry) {
    VersionAt removed = secrets.writtenAt(removedEntry);
    return removed.secret().versions().stream().filter(each -> each.hasValue() && each.sequence() > removedEntry)
        .findFirst().filter(_ -> !comparison.exposure.isReplacedByRotation(removed)).map(Secret.Version::sequence);
  }

  /** A version's keys that are neither marked nor ordinary settings; empty if its value is gone. */
  public Optional<Set<String>> sensitiveKeys(long entry) {
    return unmarkedKeys(entry, VersionValues::sensitiveKeys);
  }

  /** Those that count as settings, but could be weak passwords. */
  public Set<String> doubtfulKeys(long entry) {
    return unmarkedKeys(entry, VersionValues::doubtfulKeys).orElse(Set.of());
  }

  /** The keys under which a copy has credentials of its source; empty if a value is gone, or the caller may not read both. */
  public Optional<Set<String>> copiedKeys(long sourceEntry, long copyEntry) {
    VersionAt source = secrets.writtenAt(sourceEntry);
    VersionAt copy = secrets.writtenAt(copyEntry);
    return comparison.rules.mayRead(source) && comparison.rules.mayRead(copy)
        ? comparison.comparer.compare(source, copy).map(match -> match.keys(false).ofHolder())
        : Optional.empty();
  }

  private Optional<Set<String>> unmarkedKeys(long entry, Function<VersionValues, Set<String>> selection) {
    return comparison.comparer.sideOf(secrets.writtenAt(entry)).map(side -> {
      Set<String> keys = selection.apply(side.values());
      keys.removeAll(side.ignoredKeys());
      return keys;
    });
  }

  /**
   * Gives a version's possible tokens and secret IDs, also those of marked keys, whatever the
   * caller may read. May give one more than once.
   */
  public void forEachCredential(long entry, Consumer<String> each) {
    comparison.fingerprints.forEachCredential(entry, each);
  }

  /** Starts a search for the values in a text. */
  public LeakedText leaked(String text) {
    return new LeakedText(comparison, text);
  }

  /** Whether the caller may read the values of the secret at a full path. */
  public boolean mayRead(String path) {
    return comparison.rules.mayRead(path);
  }

  /** The number of secrets that were left out so far because only ordinary settings match. */
  public int settingMatches() {
    return comparison.settingMatches.count();
  }

  /** Why results so far may be incomplete. A removed value is not among the reasons; see {@link #sensitiveKeys}. */
  public List<AuditGap> gaps() {
    return comparison.gaps.list();
  }
}
