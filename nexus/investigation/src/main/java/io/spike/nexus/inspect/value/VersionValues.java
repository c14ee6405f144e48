package io.spike.nexus.inspect.value;

import io.spike.api.ScalarConsumer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The values of one version as keyed hashes, without plaintext. Two versions are comparable if they have the same
 * {@link KeyedHash}. Not thread-safe.
 */
public final class VersionValues {

  private static final int MIN_TERM_BYTES = 4;

  final WordSequence words = new WordSequence();

  private final KeyedHash hash;
  private final @Nullable VersionFields fields;
  /** Each with the top-level keys that have it. */
  private final Map<Whole, Set<String>> wholes = new LinkedHashMap<>();
  private final Map<Term, Set<String>> terms = new LinkedHashMap<>();
  private @Nullable Map<Long, List<Term>> termsByHash;
  private boolean isComplete = true;

  /** One string or number. */
  record Whole(long hash, Sensitivity sensitivity) {}

  /**
   * A value, or a piece of one, that is sought in other texts.
   *
   * @param words the hashes of its words
   */
  record Term(long hash, Sensitivity sensitivity, boolean isShort, List<Long> words) {

    boolean countsIn(Sensitivity occurrence) {
      return sensitivity.countsIn(occurrence, isShort);
    }
  }

  private VersionValues(KeyedHash hash, @Nullable VersionFields fields) {
    this.fields = fields;
    this.hash = hash;
  }

  /**
   * @param values gives the version's strings and numbers, to which no reference is kept
   * @param areCredentials whether they are known to be credentials, whatever their names are
   */
  public static VersionValues of(KeyedHash hash, Consumer<ScalarConsumer> values, boolean areCredentials) {
    VersionValues version = new VersionValues(hash, null);
    values.accept(
        (key, name, value) -> version.add(key, name, areCredentials ? NameKind.CREDENTIAL : Names.ofKey(key, name),
            value));
    version.resolveDoubts();
    return version;
  }

  /** Also finds the {@link #fields}. A value under a marked name counts as if that name were its top-level key. */
  public static VersionValues withFields(KeyedHash hash, Consumer<ScalarConsumer> values, Set<String> marks) {
    VersionValues version = new VersionValues(hash, new VersionFields(hash, marks));
    values.accept((key, name, value) -> version.add(key, name, Names.ofKey(key, name), value));
    version.resolveDoubts();
    return version;
  }

  /** Only after {@link #withFields}. */
  public VersionFields fields() {
    return Objects.requireNonNull(fields);
  }

  /** If nothing else qualifies, what is secret about a version must be among its doubtful values. */
  private void resolveDoubts() {
    if (wholes.keySet().stream().anyMatch(whole -> whole.sensitivity().isSensitive())) {
      return;
    }
    Sensitivity resolved = wholes.size() == 1 && terms.size() == 1 ? Sensitivity.NAMED : Sensitivity.UNKNOWN;
    words.replace(Sensitivity.DOUBTFUL, resolved);
    if (fields != null) {
      fields.countDoubtful();
    }
    for (Whole whole : List.copyOf(wholes.keySet())) {
      if (whole.sensitivity() == Sensitivity.DOUBTFUL) {
        wholes.put(new Whole(whole.hash(), resolved), wholes.remove(whole));
      }
    }
    for (Term term : List.copyOf(terms.keySet())) {
      if (term.sensitivity() == Sensitivity.DOUBTFUL) {
        terms.put(new Term(term.hash(), resolved, term.isShort(), term.words()), terms.remove(term));
      }
    }
  }

  private void add(String key, String name, NameKind kind, byte[] value) {
    try (ValueScanner scanner = new ValueScanner()) {
      Sensitivity sensitivity = scanner.scan(value, value.length == 0 ? NameKind.PUBLIC : kind);
      VersionFields.OfString found = fields == null ? null : fields.add(key, name, scanner, sensitivity);
      if (value.length == 0) {
        return;
      }
      Whole whole = new Whole(hash.of(value, 0, value.length), sensitivity);
      addKey(wholes, whole,
          found == null
              ? key
              : found.addWhole(whole).filter(_ -> scanner.isComplete() && !scanner.hasBareLines()).orElse(key));
      for (Text text : scanner.texts()) {
        int offset = words.size();
        int[] starts = words.append(key, text, hash);
        text.terms.forEach(term -> addTerm(key, text, term, starts, offset, found));
      }
      isComplete &= scanner.isComplete() && words.size() < WordSequence.MAX_WORDS;
    }
  }

  private void addTerm(String key, Text text, Text.Term term, int[] starts, int offset,
      VersionFields.@Nullable OfString found) {
    int first = insertionPoint(starts, term.range().from);
    int all = insertionPoint(starts, term.range().to) - first;
    if (all == 0 || (all > WordSequence.MAX_PHRASE && term.isComposite())) {
      return;
    }
    Long[] hashes = new Long[Math.min(all, WordSequence.MAX_PHRASE)];
    Arrays.setAll(hashes, i -> words.word(offset + first + i));
    int end = Words.end(text.content, starts[first + hashes.length - 1]);
    boolean isShort = end - starts[first] < MIN_TERM_BYTES;
    long phrase = words.phrase(offset + first, hashes.length);
    String owner = found == null ? key : found.addTerm(term, phrase).orElse(key);
    if (!owner.equals(key)) {
      words.setKey(offset + first, all, owner);
    }
    addKey(terms, new Term(phrase,
        isShort && term.sensitivity() == Sensitivity.DISTINCTIVE ? Sensitivity.NAMED : term.sensitivity(), isShort,
        List.of(hashes)), owner);
  }

  private static int insertionPoint(int[] sorted, int value) {
    int found = Arrays.binarySearch(sorted, value);
    return found < 0 ? -found - 1 : found;
  }

  /** Most values have one key, for which an immutable set is much smaller. */
  private static <T> void addKey(Map<T, Set<String>> map, T value, String key) {
    Set<String> keys = map.putIfAbsent(value, Set.of(key));
    if (keys != null && !keys.contains(key)) {
      Set<String> more = keys.size() == 1 ? new HashSet<>(keys) : keys;
      more.add(key);
      map.put(value, more);
    }
  }

  /** The top-level keys that have a value. */
  public Set<String> keys() {
    return wholes.values().stream().flatMap(Set::stream).collect(Collectors.toCollection(TreeSet::new));
  }

  /** Those that have more than ordinary settings. */
  public Set<String> sensitiveKeys() {
    return keysWith(Sensitivity::isSensitive);
  }

  /** Those with a word under an unknown name, which counts as a setting only because other keys have credentials. */
  public Set<String> doubtfulKeys() {
    return keysWith(Sensitivity.DOUBTFUL::equals);
  }

  private Set<String> keysWith(Predicate<Sensitivity> test) {
    Set<String> keys = new TreeSet<>();
    wholes.forEach((whole, its) -> keys.addAll(test.test(whole.sensitivity()) ? its : Set.of()));
    return keys;
  }

  /** The keys that have a whole value of {@code other}, whatever kind of value it is. */
  public Set<String> keysEqualTo(VersionValues other) {
    Set<Long> known = other.wholes.keySet().stream().map(Whole::hash).collect(Collectors.toSet());
    Set<String> keys = new TreeSet<>();
    wholes.forEach((whole, its) -> keys.addAll(known.contains(whole.hash()) ? its : Set.of()));
    return keys;
  }

  /** False if some text was too deeply encoded or too long to be searched. */
  public boolean isComplete() {
    return isComplete;
  }

  /** Roughly. */
  public long memoryBytes() {
    return 512 + 48L * words.size() + 128L * wholes.size() + (fields == null ? 320L : 1200L) * terms.size();
  }

  Map<Whole, Set<String>> wholes() {
    return wholes;
  }

  Map<Term, Set<String>> terms() {
    return terms;
  }

  List<Term> termsWithHash(long phrase) {
    if (termsByHash == null) {
      termsByHash = terms.keySet().stream().collect(Collectors.groupingBy(Term::hash));
    }
    return termsByHash.getOrDefault(phrase, List.of());
  }
}
