package io.spike.nexus.inspect.value;

import io.spike.nexus.inspect.value.Probe.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * An inverted index from 32 bits of the hash of each value, word and term to the versions that have it. It yields every
 * version that a {@link ValueMatch} would accept, and some others. Not thread-safe.
 */
public final class ValueTable {

  private static final int SENSITIVITY_BITS = 3;
  private static final long SLOTS_PER_HASH = 1L << Integer.SIZE;
  /** Versions with more words get only half of the capacity, so that a few files cannot displace all other text. */
  private static final int LARGE_VERSION = 1024;

  private final long maxTextSlots;
  /** Each has a hash in its high half, and a version's ID and a sensitivity in its low half. */
  private long[] slots = new long[16];
  private int size;
  private int sorted;
  private long textSlots;
  private long largeTextSlots;
  /** Has a bit for each number of words that a term has. */
  private int termLengths;

  /** Which candidates a lookup returns. */
  public enum Filter {
    CREDENTIALS, SETTINGS, ALL
  }

  /** The slots of one hash. */
  private record Range(long first, int from, int to) {}

  /** @param maxTextBytes limits the memory for words and terms; whole values are always added */
  public ValueTable(long maxTextBytes) {
    this.maxTextSlots = Math.min(maxTextBytes / Long.BYTES, Integer.MAX_VALUE / 4);
  }

  /** The slots of one version, still without its ID. Any thread can prepare them. Immutable. */
  public static final class Postings {

    private final long[] wholes;
    private final long[] text;
    private final int termLengths;
    private final boolean isComplete;

    public Postings(VersionValues values) {
      wholes = new long[values.wholes().size()];
      int count = 0;
      for (VersionValues.Whole whole : values.wholes().keySet()) {
        wholes[count++] = firstSlot(Kind.WHOLE, whole.hash()) | whole.sensitivity().code();
      }
      long[] all = new long[values.words.size() + values.terms().size()];
      for (count = 0; count < values.words.size(); count++) {
        all[count] = firstSlot(Kind.WORDS, values.words.word(count)) | values.words.sensitivity(count, 1).code();
      }
      int lengths = 0;
      for (VersionValues.Term term : values.terms().keySet()) {
        if (term.sensitivity().isSensitive()) {
          all[count++] = firstSlot(Kind.TERM, term.hash()) | term.sensitivity().code();
          lengths |= 1 << term.words().size();
        }
      }
      text = distinct(all, count);
      termLengths = lengths;
      isComplete = values.isComplete();
    }

    /** With open addressing, which is several times as fast as sorting. The hashes are keyed, so they spread evenly. */
    private static long[] distinct(long[] slots, int count) {
      int[] positions = new int[4 * Integer.highestOneBit(count)];
      int mask = positions.length - 1;
      int kept = 0;
      for (int i = 0; i < count; i++) {
        int bucket = (int) (slots[i] >>> Integer.SIZE) & mask;
        while (positions[bucket] != 0 && slots[positions[bucket] - 1] != slots[i]) {
          bucket = (bucket + 1) & mask;
        }
        if (positions[bucket] == 0) {
          slots[kept++] = slots[i];
          positions[bucket] = kept;
        }
      }
      return Arrays.copyOf(slots, kept);
    }
  }

  /** Returns false if some of the version's text cannot be found. Call {@link #sort} before the next lookup. */
  public boolean add(int id, Postings version) {
    append(id, version.wholes);
    termLengths |= version.termLengths;
    int added = version.text.length;
    int large = added > LARGE_VERSION ? added : 0;
    if (textSlots + added > maxTextSlots || largeTextSlots + large > maxTextSlots / 2) {
      return false;
    }
    append(id, version.text);
    textSlots += added;
    largeTextSlots += large;
    return version.isComplete;
  }

  private void append(int id, long[] added) {
    if (size + added.length > slots.length) {
      slots = Arrays.copyOf(slots, Math.max(size + added.length, size + size / 2));
    }
    for (long slot : added) {
      slots[size++] = slot | ((long) id << SENSITIVITY_BITS);
    }
  }

  private static long firstSlot(Kind kind, long hash) {
    return switch (kind) {
      case WHOLE -> hash;
      case WORDS -> Long.rotateLeft(hash, 16);
      case TERM -> Long.rotateLeft(hash, 32);
    } & -SLOTS_PER_HASH;
  }

  public void sort() {
    if (sorted != size) {
      Arrays.sort(slots, 0, size);
      sorted = size;
    }
  }

  /** The lookups that find the holders of a version's values. */
  public Set<Probe> probesOf(ValueMatch.Side source, boolean searchesText) {
    Set<Probe> probes = new LinkedHashSet<>();
    source.values().wholes().forEach((whole, keys) -> {
      if (source.countsAny(keys)) {
        probes.add(new Probe(Kind.WHOLE, whole.hash(), whole.sensitivity(), List.of(whole.hash()),
            whole.sensitivity()::exposesEqual));
      }
    });
    if (!searchesText) {
      return probes;
    }
    source.values().terms().forEach((term, keys) -> {
      if (source.countsAny(keys)) {
        probes.add(new Probe(Kind.WORDS, term.hash(), term.sensitivity(), term.words(), term::countsIn));
      }
    });
    WordSequence words = source.values().words;
    for (int first = 0; first < words.size(); first++) {
      int max = source.ignoredKeys().contains(words.key(first))
          ? 0
          : Math.min(WordSequence.MAX_PHRASE, words.size() - first);
      for (int count = 1; count <= max; count++) {
        if ((termLengths & (1 << count)) != 0 && has(Kind.TERM, words.phrase(first, count))) {
          long hash = words.phrase(first, count);
          Sensitivity occurrence = words.sensitivity(first, count);
          probes.add(new Probe(Kind.TERM, hash, occurrence, List.of(hash), term -> term.countsIn(occurrence, false)));
        }
      }
    }
    return probes;
  }

  private boolean has(Kind kind, long hash) {
    long first = firstSlot(kind, hash);
    int index = lowerBound(first, 0, size);
    return index < size && (slots[index] & -SLOTS_PER_HASH) == first;
  }

  /** The IDs of the candidates, ascending. */
  public int[] find(Probe probe, Filter filter) {
    List<Range> ranges = new ArrayList<>();
    for (long hash : probe.hashes) {
      long first = firstSlot(probe.kind, hash);
      ranges.add(new Range(first, lowerBound(first, 0, size), lowerBound(first + SLOTS_PER_HASH - 1, 0, size)));
    }
    ranges.sort(Comparator.comparingInt(range -> range.to - range.from));
    int counting = 0;
    for (Sensitivity each : Sensitivity.values()) {
      counting |= probe.mayCount.test(each) ? 1 << each.code() : 0;
    }
    IntStream.Builder found = IntStream.builder();
    Range rarest = ranges.getFirst();
    for (int i = rarest.from; i < rarest.to;) {
      int id = idOf(slots[i]);
      int sensitivities = 0;
      for (; i < rarest.to && idOf(slots[i]) == id; i++) {
        sensitivities |= sensitivityBit(slots[i]);
      }
      for (int other = 1; other < ranges.size() && sensitivities != 0; other++) {
        int its = sensitivitiesOf(id, ranges.get(other));
        sensitivities = its == 0 ? 0 : sensitivities | its;
      }
      if ((sensitivities & (filter == Filter.ALL ? -1 : filter == Filter.CREDENTIALS ? counting : ~counting)) != 0) {
        found.add(id);
      }
    }
    return found.build().toArray();
  }

  /** As a set of bits. */
  private int sensitivitiesOf(int id, Range range) {
    int bits = 0;
    int i = lowerBound(range.first | ((long) id << SENSITIVITY_BITS), range.from, range.to);
    for (; i < range.to && idOf(slots[i]) == id; i++) {
      bits |= sensitivityBit(slots[i]);
    }
    return bits;
  }

  private int lowerBound(long slot, int from, int to) {
    int found = Arrays.binarySearch(slots, from, to, slot);
    int index = found < 0 ? -found - 1 : found;
    // Two whole values of one version can share their 32 bits.
    while (index > from && slots[index - 1] == slot) {
      index--;
    }
    return index;
  }

  private static int idOf(long slot) {
    return (int) slot >>> SENSITIVITY_BITS;
  }

  private static int sensitivityBit(long slot) {
    return 1 << (slot & ((1 << SENSITIVITY_BITS) - 1));
  }

  public long memoryBytes() {
    return (long) slots.length * Long.BYTES;
  }
}
