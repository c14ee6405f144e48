package io.spike.nexus.inspect.value;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The keyed hashes of all words in a version's texts. Gives the hash of any phrase, which includes the separators between
 * its words, in constant time. Not thread-safe.
 */
final class WordSequence {

  /** A longer credential is identified by this many words at its beginning. */
  static final int MAX_PHRASE = 16;
  /** Twice as many as the largest value has without decoding. */
  static final int MAX_WORDS = 1 << 20;

  private static final long BASE = 0x9e3779b97f4a7c15L;
  private static final long[] POWERS = new long[MAX_PHRASE];
  private static final long END_OF_TEXT = 1;

  static {
    POWERS[0] = 1;
    for (int i = 1; i < MAX_PHRASE; i++) {
      POWERS[i] = POWERS[i - 1] * BASE * BASE;
    }
  }

  private long[] words = new long[4];
  /** At each index, a polynomial hash of the words before it and the separators after those. */
  private long[] prefixes = new long[5];
  private byte[] sensitivities = new byte[4];
  private final List<String> keys = new ArrayList<>();
  /** Sorted. Each is a word's hash with its position in the low bits. */
  private long @Nullable [] positions;

  /** Returns where each added word starts. Words beyond {@link #MAX_WORDS} are left out. */
  int[] append(String key, Text text, KeyedHash hash) {
    Slice content = text.content;
    int[] starts = new int[4];
    int count = 0;
    for (int start = Words.nextStart(content, content.from); start < content.to && size() < MAX_WORDS; count++) {
      int end = Words.end(content, start);
      int next = Words.nextStart(content, end);
      long separators = 0;
      for (int i = end; i < next; i++) {
        separators = (separators + content.at(i) + 2) * BASE;
      }
      add(key, hash.of(content.bytes, start, end), next == content.to ? END_OF_TEXT : separators,
          text.sensitivityAt(start));
      starts = count == starts.length ? Arrays.copyOf(starts, 2 * count) : starts;
      starts[count] = start;
      start = next;
    }
    return Arrays.copyOf(starts, count);
  }

  private void add(String key, long word, long separators, Sensitivity sensitivity) {
    int at = size();
    if (at == words.length) {
      words = Arrays.copyOf(words, 2 * at);
      prefixes = Arrays.copyOf(prefixes, 2 * at + 1);
      sensitivities = Arrays.copyOf(sensitivities, 2 * at);
    }
    words[at] = word;
    prefixes[at + 1] = (prefixes[at] * BASE + word) * BASE + separators;
    sensitivities[at] = sensitivity.code();
    keys.add(key);
  }

  int size() {
    return keys.size();
  }

  long word(int position) {
    return words[position];
  }

  /** The top-level key under which the word is. */
  String key(int position) {
    return keys.get(position);
  }

  void setKey(int first, int count, String key) {
    Collections.fill(keys.subList(first, first + count), key);
  }

  long phrase(int first, int count) {
    int last = first + count - 1;
    return (prefixes[last] - prefixes[first] * POWERS[count - 1]) * BASE + words[last];
  }

  /** The highest among these words. */
  Sensitivity sensitivity(int first, int count) {
    int max = 0;
    for (int i = first; i < first + count; i++) {
      max = Math.max(max, sensitivities[i]);
    }
    return Sensitivity.of(max);
  }

  void replace(Sensitivity old, Sensitivity replacement) {
    for (int i = 0; i < size(); i++) {
      sensitivities[i] = sensitivities[i] == old.code() ? replacement.code() : sensitivities[i];
    }
  }

  /** Gives each position at which a phrase of these words could start, by the rarest of them. */
  void forEachCandidate(List<Long> phrase, IntConsumer action) {
    long[] sorted = positions();
    int offset = 0;
    int from = 0;
    int to = Integer.MAX_VALUE;
    for (int i = 0; i < phrase.size() && from < to; i++) {
      long first = phrase.get(i) & -MAX_WORDS;
      int found = Arrays.binarySearch(sorted, first);
      int start = found < 0 ? -found - 1 : found;
      int end = Math.abs(Arrays.binarySearch(sorted, first + MAX_WORDS - 1) + 1);
      if (end - start < to - from) {
        offset = i;
        from = start;
        to = end;
      }
    }
    for (int i = from; i < to; i++) {
      int start = (int) (sorted[i] & (MAX_WORDS - 1)) - offset;
      if (start >= 0 && start + phrase.size() <= size()) {
        action.accept(start);
      }
    }
  }

  private long[] positions() {
    if (positions == null) {
      positions = new long[size()];
      Arrays.setAll(positions, position -> (words[position] & -MAX_WORDS) | position);
      Arrays.sort(positions);
    }
    return positions;
  }
}
