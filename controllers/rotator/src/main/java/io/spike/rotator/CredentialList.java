package io.spike.rotator;

import io.spike.api.LoginResult;
import io.spike.api.PublishedCredential;
import io.spike.api.PublishedCredential.State;
import io.spike.api.Rotation;
import io.spike.api.RotationObservation;
import io.spike.api.RotationRule;
import io.spike.api.RotationVerification;
import io.spike.api.SecretDetails;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The credentials that a secret has published, as one attempt finds them. An entry names versions and holds no value.
 * Only a rotation can revoke one. Not thread-safe.
 */
final class CredentialList {
  /** Beyond these, the oldest entries are merged and the oldest new versions are not read. */
  private static final int MAX_ENTRIES = 16;
  private static final int MAX_NEW_VERSIONS = 100;

  private final RotationRule rule;
  private final Accounts accounts;
  private final SecretVersions versions;
  private final String ownId;
  private final List<PublishedCredential> entries = new ArrayList<>();
  private long examined;
  private long resumedAfter = Long.MAX_VALUE;

  CredentialList(Rotation rotation, Accounts accounts, SecretVersions versions, String ownId) {
    this.rule = rotation.rule();
    this.accounts = accounts;
    this.versions = versions;
    this.ownId = ownId;
    RotationVerification stored = rotation.verification();
    if (rule.target().isEmpty()) {
      return;
    }
    if (stored == null) {
      // Below feature level 6, the list is rebuilt from what the last rotation left.
      long oldest = rotation.oldestValidVersion() == 0 ? rotation.version() : rotation.oldestValidVersion();
      examined = (rotation.version() == 0 ? versions.currentNumber() : oldest) - 1;
    } else {
      examined = stored.examinedVersion();
      stored.credentials().forEach(each -> entries.add(each.isRevoked() ? each : withListedUser(each)));
    }
    addNewVersions();
    LoginResult last = stored == null ? null : stored.login();
    if (last != null && last.version() == versions.currentNumber() && last.outcome() == LoginResult.Outcome.REJECTED
        && !Login.wasRejectedOnlyAtTestUrl(last)) {
      mark(versions.current(), State.REJECTED);
    }
  }

  /** The operator may have listed its user since. This also reads its values before a new version can prune them. */
  private PublishedCredential withListedUser(PublishedCredential entry) {
    return valuesOf(entry).filter(_ -> entry.user().isEmpty())
        .map(values -> new PublishedCredential(accounts.userOf(values),
            entry.firstVersion(), entry.lastVersion(), entry.state(), false, entry.generatedAt(), entry.acceptedBy()))
        .orElse(entry);
  }

  void addNewVersions() {
    if (rule.target().isEmpty()) {
      return;
    }
    for (SecretDetails.Version version : versions.all().stream().filter(each -> each.number() > examined)
        .limit(MAX_NEW_VERSIONS).toList().reversed()) {
      if (version.number() > examined + 1) {
        addUnreadable(examined + 1, version.number() - 1);
      }
      add(version.number(), version.writtenBy().equals(ownId) ? version.createdTime() : null);
      examined = version.number();
    }
    // Deleting the newest version publishes an older one again.
    if (notRevoked().stream().noneMatch(each -> !each.merged() && each.covers(versions.currentNumber()))
        && (accounts.users().isEmpty() || !versions.current().get(rule.userKey()).isEmpty())) {
      add(versions.currentNumber(), null);
    }
  }

  private void add(long number, @Nullable Instant generatedAt) {
    Values values = versions.valuesOf(number).orElse(null);
    if (values != null && rule.keys().stream().allMatch(key -> values.get(key).isEmpty())) {
      return;
    }
    if (values == null || (!accounts.users().isEmpty() && values.get(rule.userKey()).isEmpty())) {
      addUnreadable(number, number);
      return;
    }
    List<PublishedCredential> same = withValues(values);
    if (same.isEmpty()) {
      entries.add(new PublishedCredential(accounts.userOf(values), number, number, State.UNTESTED, false, generatedAt));
      return;
    }
    PublishedCredential earlier = same.getLast();
    boolean continues = earlier.lastVersion() == number - 1 && entries.remove(earlier);
    entries.add(
        new PublishedCredential(earlier.user(), continues ? earlier.firstVersion() : number, number, earlier.state(),
            false, earlier.generatedAt(), earlier.acceptedBy()));
  }

  /** They may have a password of any user. A program's single version can still be revoked once it is undeleted. */
  private void addUnreadable(long first, long last) {
    if (accounts.users().isEmpty()) {
      entries.add(new PublishedCredential("", first, last, State.UNTESTED, first < last, null));
    }
    accounts.users()
        .forEach(user -> entries.add(new PublishedCredential(user, first, last, State.UNTESTED, true, null)));
  }

  /** Empty if none of its versions can be read, or they may differ. */
  Optional<Values> valuesOf(PublishedCredential entry) {
    return entry.merged() ? Optional.empty() : versions.firstValues(entry.firstVersion(), entry.lastVersion());
  }

  private List<PublishedCredential> notRevoked() {
    return entries.stream().filter(each -> !each.isRevoked()).toList();
  }

  boolean hasValues(PublishedCredential entry, Values values) {
    List<String> keys = accounts.users().isEmpty() ? rule.keys() : rule.credentialKeys();
    return valuesOf(entry).filter(known -> keys.stream().allMatch(key -> known.get(key).equals(values.get(key))))
        .isPresent();
  }

  private List<PublishedCredential> withValues(Values values) {
    return notRevoked().stream().filter(each -> hasValues(each, values)).toList();
  }

  /** Those that are not revoked, and differ from the current one. */
  List<PublishedCredential> replaced() {
    List<PublishedCredential> current = withValues(versions.current());
    return notRevoked().stream().filter(each -> !current.contains(each)).toList();
  }

  /** Whether the credential has logged in, and has not been refused since. */
  static boolean hasWorked(PublishedCredential entry) {
    return entry.state() == State.WORKING || (entry.state() == State.UNTESTED && !entry.acceptedBy().isEmpty());
  }

  boolean isRejected(Values values) {
    return withValues(values).stream().anyMatch(each -> each.state() == State.REJECTED);
  }

  /** Sets the state of every entry with this credential. */
  void mark(Values values, State state) {
    withValues(values).forEach(each -> mark(each, state));
  }

  void mark(PublishedCredential entry, State state) {
    if (entry.lastVersion() <= resumedAfter || valuesOf(entry).isPresent()) {
      entries.replaceAll(each -> each.equals(entry) ? each.withState(state, accounts.server()) : each);
    }
  }

  /** An earlier attempt may have published the pending credential in those versions, so this one cannot revoke them. */
  void keepUnreadableAfter(long version) {
    resumedAfter = version;
  }

  /** The status shows only what the last rotation revoked. */
  void forgetRevoked() {
    entries.removeIf(PublishedCredential::isRevoked);
  }

  RotationObservation toObservation(LoginResult login, Duration interval, DerivedKeys.Update derived,
      List<String> warnings) {
    List<PublishedCredential> sorted = entries.stream()
        .sorted(Comparator.comparingLong(PublishedCredential::firstVersion)).toList();
    Map<List<Object>, PublishedCredential> merged = new LinkedHashMap<>();
    List<PublishedCredential> kept = new ArrayList<>();
    int excess = sorted.size() - MAX_ENTRIES;
    for (PublishedCredential each : sorted) {
      if (excess-- > 0 && (each.merged() || !each.covers(versions.currentNumber()))) {
        merged.merge(List.of(each.user(), each.state()), each, CredentialList::merge);
      } else {
        kept.add(each);
      }
    }
    kept.addAll(0, merged.values());
    return new RotationObservation(login, interval.toSeconds(), examined, kept, derived.versions(), derived.error(),
        warnings);
  }

  private static PublishedCredential merge(PublishedCredential older, PublishedCredential newer) {
    return new PublishedCredential(older.user(), older.firstVersion(),
        Math.max(older.lastVersion(), newer.lastVersion()), older.state(), true, null);
  }
}
