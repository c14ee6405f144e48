package io.spike.nexus.inspect.exposure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.nexus.inspect.value.CredentialCandidates;
import io.spike.nexus.inspect.value.ValueField;
import io.spike.nexus.inspect.value.ValueMatch;
import io.spike.nexus.inspect.value.ValueMatch.Side;
import io.spike.nexus.inspect.value.VersionFields;
import io.spike.nexus.inspect.value.VersionValues;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.secret.Secret;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares a text from outside the store with kept versions, by the rules for copies. It does not use the index, which
 * omits large texts. For one search; not thread-safe.
 */
public final class LeakedText {

  private final ValueComparison comparison;
  private final String text;
  private final VersionValues asFile;
  private final Optional<VersionValues> asPassword;
  private final List<Match> matches = new ArrayList<>();
  private final SequencedSet<Long> unsearched = new TreeSet<>();
  private final SequencedSet<String> pathsOfSettings = new TreeSet<>();

  /** The text's own fields that something has matched. */
  private final Set<ValueField> matchedFields = new HashSet<>();

  /** The hashes of the stored credentials that match, and of those matches. */
  private final Set<Long> recognized = new HashSet<>();

  /** For each match that is a credential but could be a common word, the newest version that has it as a credential. */
  private final Map<Long, VersionAt> weakSources = new HashMap<>();

  /** The hashes of what matches under a marked name, by entry. */
  private final Map<Long, Set<Long>> marked = new HashMap<>();

  /**
   * A version that has a value of the text.
   *
   * @param fields its credentials that match
   * @param hashes see {@link ValueMatch#matches}
   */
  public record Match(String path, Secret secret, Secret.Version version, Set<String> keys, List<ValueField> fields,
      Set<Long> hashes) {

    private VersionAt at() {
      return new VersionAt(path, secret, version.number(), version.sequence());
    }
  }

  LeakedText(ValueComparison comparison, String text) {
    this.comparison = comparison;
    this.text = text;
    this.asFile = hash(text);
    this.asPassword = text.contains("\n")
        ? Optional.empty()
        : Optional.of(comparison.fingerprints.ofText("password", text));
  }

  private VersionValues hash(String any) {
    return comparison.fingerprints.ofText("value", any);
  }

  /** False if it is too deeply encoded or has too many words. */
  public boolean isSearchable() {
    return asFile.isComplete();
  }

  /** The pieces that may be tokens or secret IDs. */
  public Set<String> candidates() {
    return CredentialCandidates.in("value", "value", text.getBytes(UTF_8));
  }

  public boolean isQuotedIn(String other) {
    return !compare(new Side(hash(other), Set.of())).keys(false).isEmpty()
        || candidates().stream().filter(other::contains).anyMatch(this::isDistinctiveValue);
  }

  private boolean isDistinctiveValue(String piece) {
    return hash(piece).fields().all().stream().anyMatch(its -> asFile.fields().all().stream()
        .anyMatch(own -> own.isDistinctive() && !Collections.disjoint(own.hashes(), its.hashes())));
  }

  /** Compares all kept versions of a secret. Returns false, and compares nothing, unless the caller may read it. */
  public boolean search(String path, Secret secret) {
    if (!comparison.rules.mayRead(path)) {
      return false;
    }
    for (Secret.Version version : secret.versions()) {
      Optional.of(version.sequence()).filter(_ -> version.hasValue()).flatMap(comparison.fingerprints::of)
          .ifPresent(values -> search(path, secret, version, values));
    }
    return true;
  }

  private void search(String path, Secret secret, Secret.Version version, VersionValues values) {
    ValueMatch withoutMarks = compare(new Side(values, Set.of()));
    if (!withoutMarks.isComplete()) {
      unsearched.add(version.sequence());
    }
    // Any file shares settings with many secrets.
    if (withoutMarks.keys(asPassword.isPresent()).isEmpty()) {
      return;
    }
    VersionAt at = new VersionAt(path, secret, version.number(), version.sequence());
    comparison.comparer.withFields(at)
        .ifPresent(held -> {
          ValueMatch match = compare(new Side(held, comparison.secrets.ignoredKeys(path)));
          addMarked(at, withoutMarks, match, held.fields());
          if (match.keys(false).isEmpty()) {
            pathsOfSettings.add(path);
          } else {
            matches
                .add(new Match(path, secret, version, match.keys(false).ofHolder(), recognize(at, match, held.fields()),
                    match.matches().keySet()));
          }
        });
  }

  private void addMarked(VersionAt version, ValueMatch withoutMarks, ValueMatch withMarks, VersionFields held) {
    Set<Long> hidden = new HashSet<>(withoutMarks.matches().keySet());
    hidden.removeAll(withMarks.matches().keySet());
    withoutMarks.matches().keySet().stream().flatMap(hash -> held.matching(hash).stream())
        .filter(ValueField::isMarked).forEach(field -> hidden.addAll(field.hashes()));
    if (!hidden.isEmpty()) {
      marked.put(version.sequence(), hidden);
      pathsOfSettings.add(version.path());
    }
  }

  /** The entries in which a mark hides the only match, or a value that is a credential in another place. */
  public List<Long> hiddenByMarks() {
    return marked.entrySet().stream()
        .filter(each -> matches.isEmpty() || !Collections.disjoint(recognized, each.getValue()))
        .map(Map.Entry::getKey).sorted().toList();
  }

  /** One line may be an assignment or a URL, or a password that only looks like one. */
  private ValueMatch compare(Side holder) {
    ValueMatch match = new ValueMatch(new Side(asFile, Set.of()), holder, true, false);
    return asPassword.filter(_ -> match.keys(false).isEmpty())
        .map(password -> new ValueMatch(new Side(password, Set.of()), holder, true, false)).orElse(match);
  }

  /** Returns the matching credentials in stored order. */
  private List<ValueField> recognize(VersionAt version, ValueMatch match, VersionFields held) {
    Set<ValueField> found = new HashSet<>();
    for (long hash : match.matches().keySet()) {
      matchedFields.addAll(asFile.fields().matching(hash));
      for (ValueField field : held.matching(hash)) {
        if (held.isComplete() && held.isCredential(field)) {
          found.add(field);
          recognized.add(hash);
          recognized.addAll(field.hashes());
          if (!field.isDistinctive()) {
            weakSources.merge(hash, version, (one, other) -> one.sequence() > other.sequence() ? one : other);
          }
        }
      }
    }
    return held.all().stream().filter(found::contains).toList();
  }

  public List<Match> matches() {
    return Collections.unmodifiableList(matches);
  }

  /** Whether following the fields of all matches covers everything that this one shares with the text. */
  public boolean isCoveredByFields(Match match) {
    return match.hashes.stream().allMatch(hash -> isSeenByScans(match, hash))
        && match.hashes.stream().allMatch(hash -> {
          Set<ValueField> own = asFile.fields().matching(hash);
          return recognized.contains(hash)
              || (!own.isEmpty() && own.stream().noneMatch(field -> Collections.disjoint(recognized, field.hashes())));
        });
  }

  /** Scans compare stored versions with each other, and may take a word for a setting although it has leaked. */
  private boolean isSeenByScans(Match match, long hash) {
    VersionAt source = weakSources.get(hash);
    return source == null || comparison.comparer.compare(source, match.at())
        .filter(scanned -> scanned.matches().containsKey(hash)).isPresent();
  }

  /** Records that one of the {@link #candidates} is a token or a secret ID. */
  public void markMatched(String candidate) {
    compare(new Side(hash(candidate), Set.of())).matches().keySet()
        .forEach(hash -> matchedFields.addAll(asFile.fields().matching(hash)));
  }

  /** The number of values in the text that look like credentials, and that nothing has matched. */
  public long countUnmatched() {
    return asFile.fields().all().stream().filter(field -> !field.isDoubtful() && !matchedFields.contains(field))
        .map(ValueField::hashes).distinct().count();
  }

  /** The entries of the versions that were too large or too deeply encoded to compare in full. */
  public List<Long> unsearched() {
    return List.copyOf(unsearched);
  }

  /** The secrets in which only a setting matches, or a value that is marked as not secret. */
  public List<String> pathsOfSettings() {
    return List.copyOf(pathsOfSettings);
  }

  /** Includes exports. */
  public List<SecretUseSummary> readsOf(Match match) {
    return comparison.locator
        .usesOf(match.at())
        .filter(use -> use.newestRecord().isRead() || use.newestRecord().isExport()).toList();
  }
}
