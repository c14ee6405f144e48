package io.spike.nexus.inspect.value;

import io.spike.nexus.inspect.value.VersionValues.Term;
import io.spike.nexus.inspect.value.VersionValues.Whole;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** What someone who knows one version knows of another. Takes time in proportion to the smaller of the two. */
public final class ValueMatch {

  /** Only texts that repeat a few words in many orders need more comparisons of phrases. */
  private static final int MAX_COMPARISONS = 4 * WordSequence.MAX_WORDS;

  private final Side source;
  private final Side holder;
  private final boolean isSameSecret;
  private final Keys credentials = new Keys(new TreeSet<>(), new TreeSet<>());
  private final Keys all = new Keys(new TreeSet<>(), new TreeSet<>());
  private final Map<Long, Set<String>> matches = new HashMap<>();
  private int comparisons;
  private boolean isComplete = true;

  /** A version, and the keys whose values do not count. */
  public record Side(VersionValues values, Set<String> ignoredKeys) {

    boolean countsAny(Set<String> keys) {
      return !ignoredKeys.containsAll(keys);
    }
  }

  /** The keys that have a shared value in each of the two versions, sorted. */
  public record Keys(Set<String> ofSource, Set<String> ofHolder) {

    public boolean isEmpty() {
      return ofHolder.isEmpty();
    }
  }

  /**
   * @param searchesText whether to look inside values, and not only for equal ones
   * @param isSameSecret then a value that was listed stays listed when a credential is added next to it
   */
  public ValueMatch(Side source, Side holder, boolean searchesText, boolean isSameSecret) {
    this.isSameSecret = isSameSecret;
    this.source = source;
    this.holder = holder;
    matchWholes();
    if (searchesText) {
      new TermSearch(true).run();
      new TermSearch(false).run();
      isComplete &= source.values.isComplete() && holder.values.isComplete();
    }
    all.ofSource.removeAll(source.ignoredKeys);
    all.ofHolder.removeAll(holder.ignoredKeys);
    credentials.ofSource.removeAll(source.ignoredKeys);
    credentials.ofHolder.removeAll(holder.ignoredKeys);
  }

  public Keys keys(boolean includesSettings) {
    return includesSettings ? all : credentials;
  }

  /** The hash of each matching value or term that is more than a setting, with the holder's keys that have it. */
  public Map<Long, Set<String>> matches() {
    return matches;
  }

  private void addMatch(long hash, Set<String> holderKeys) {
    holderKeys.stream().filter(key -> !holder.ignoredKeys.contains(key))
        .forEach(matches.computeIfAbsent(hash, _ -> new TreeSet<>())::add);
  }

  /** False if a limit ended the search inside values early. */
  public boolean isComplete() {
    return isComplete;
  }

  private void matchWholes() {
    boolean isSourceSmaller = source.values.wholes().size() <= holder.values.wholes().size();
    for (Whole own : (isSourceSmaller ? source : holder).values.wholes().keySet()) {
      for (Sensitivity sensitivity : Sensitivity.values()) {
        Whole other = new Whole(own.hash(), sensitivity);
        matchWholes(isSourceSmaller ? own : other, isSourceSmaller ? other : own);
      }
    }
  }

  private void matchWholes(Whole known, Whole held) {
    Set<String> sourceKeys = source.values.wholes().getOrDefault(known, Set.of());
    Set<String> holderKeys = holder.values.wholes().getOrDefault(held, Set.of());
    if (source.countsAny(sourceKeys) && holder.countsAny(holderKeys)) {
      add(all, sourceKeys, holderKeys);
      if (known.sensitivity().exposesEqual(inHolder(held.sensitivity()))) {
        add(credentials, sourceKeys, holderKeys);
        addMatch(known.hash(), holderKeys);
      }
    }
  }

  private Sensitivity inHolder(Sensitivity sensitivity) {
    return isSameSecret && sensitivity == Sensitivity.DOUBTFUL ? Sensitivity.UNKNOWN : sensitivity;
  }

  private static void add(Keys keys, Set<String> ofSource, Set<String> ofHolder) {
    keys.ofSource.addAll(ofSource);
    keys.ofHolder.addAll(ofHolder);
  }

  /** Seeks the terms of one version in the texts of the other. Settings are sought only in the holder. */
  private final class TermSearch {

    private final boolean isInHolder;
    private final Side owner;
    private final Side searched;
    private final WordSequence words;
    private final Set<Term> found = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Term> foundAsCredential = Collections.newSetFromMap(new IdentityHashMap<>());

    TermSearch(boolean isInHolder) {
      this.isInHolder = isInHolder;
      this.owner = isInHolder ? source : holder;
      this.searched = isInHolder ? holder : source;
      this.words = searched.values.words;
    }

    void run() {
      if (owner.values.terms().size() <= words.size() * WordSequence.MAX_PHRASE) {
        for (Term term : owner.values.terms().keySet()) {
          if (isWithinLimit()) {
            words.forEachCandidate(term.words(), first -> compare(term, first));
          }
        }
        return;
      }
      for (int first = 0; first < words.size(); first++) {
        for (int count = Math.min(WordSequence.MAX_PHRASE, words.size() - first); count > 0; count--) {
          for (Term term : owner.values.termsWithHash(words.phrase(first, count))) {
            compare(term, first);
          }
        }
      }
    }

    private boolean isWithinLimit() {
      isComplete &= comparisons < MAX_COMPARISONS;
      return isComplete;
    }

    private void compare(Term term, int first) {
      comparisons++;
      int count = term.words().size();
      if (words.phrase(first, count) != term.hash()) {
        return;
      }
      Set<String> keys = owner.values.terms().getOrDefault(term, Set.of());
      String key = words.key(first);
      Sensitivity occurrence = words.sensitivity(first, count);
      boolean isCredential = term.countsIn(isInHolder ? inHolder(occurrence) : occurrence);
      if (owner.countsAny(keys) && !searched.ignoredKeys.contains(key) && (isCredential || isInHolder)) {
        record(all, found.add(term) ? keys : Set.of(), key);
        if (isCredential) {
          Set<String> newKeys = foundAsCredential.add(term) ? keys : Set.of();
          record(credentials, newKeys, key);
          addMatch(term.hash(), isInHolder ? Set.of(key) : newKeys);
        }
      }
    }

    private void record(Keys keys, Set<String> ofTerm, String ofText) {
      add(keys, isInHolder ? ofTerm : Set.of(ofText), isInHolder ? Set.of(ofText) : ofTerm);
    }
  }
}
