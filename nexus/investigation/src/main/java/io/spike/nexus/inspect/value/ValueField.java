package io.spike.nexus.inspect.value;

import io.spike.api.ByteRange;
import java.util.List;
import java.util.Set;

/**
 * One value in a version that is a credential or could be one. Holds no plaintext of it.
 *
 * @param key the top-level key
 * @param name the innermost name in front of it, which may be the key
 * @param position identifies it within its version: the number of the string, and its offset at each level of decoding
 * @param hashes of its exact bytes, in each encoding in which the version has it
 * @param isDoubtful whether it is an ordinary word under an unknown name
 * @param isMarked whether its name or key is marked as not secret
 * @param isDistinctive whether no setting or common word equals it by chance
 * @param levels its range at each level of decoding
 */
public record ValueField(String key, String name, Naming naming, List<Integer> position, Range range, Set<Long> hashes,
    boolean isDoubtful, boolean isMarked, boolean isDistinctive, List<ByteRange> levels) {

  /** Whether neither its form nor its name suggests a credential, and a mark would cover only it. */
  public boolean isLikeSetting() {
    return isDoubtful && naming == Naming.SPECIFIC;
  }

  /** How well its name identifies it, from best to worst. */
  public enum Naming {
    /** The name would hardly be that of a credential in another secret. */
    SPECIFIC,
    /** Such as {@code password} or {@code value}. */
    GENERAL,
    /** The name is that of a longer value, such as a URL. */
    PART,
    /** The name covers other fields too, or this is the password of a URL. No mark is suggested for it. */
    SHARED
  }

  /**
   * Bytes of the stored string.
   *
   * @param member the number of the string within its key
   * @param isNested whether they encode a text that has more than this value
   */
  public record Range(int member, int offset, int length, boolean isNested) {}
}
