package io.spike.nexus.inspect.value;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** A value, or a decoded piece of one, with what the scan has found in it. Holds plaintext. Not thread-safe. */
final class Text {

  /** Its three bytes in UTF-8. */
  private static final String BYTE_ORDER_MARK = "\357\273\277";

  final Slice content;
  /** In the order of the scan. */
  final List<Term> terms = new ArrayList<>();
  final List<Label> labels = new ArrayList<>();
  final List<Decoded> decoded = new ArrayList<>();
  /** Whether it is the {@code user:password} of HTTP Basic authentication. */
  boolean isLogin;
  private final byte[] sensitivities;

  /** The name of the field whose value is in a range. */
  record Label(Slice range, Slice name) {}

  /** What a range decodes to. */
  record Decoded(Slice range, Text text) {}

  /**
   * A range that is sought in other texts.
   *
   * @param isComposite whether it has fields of its own, so that its beginning does not identify it
   */
  record Term(Slice range, Sensitivity sensitivity, boolean isComposite) {}

  Text(byte[] bytes) {
    Slice all = new Slice(bytes);
    content = all.hasAt(0, BYTE_ORDER_MARK) ? all.range(BYTE_ORDER_MARK.length(), all.to) : all;
    sensitivities = new byte[bytes.length];
    mark(content, Sensitivity.PLAIN);
  }

  void mark(Slice range, Sensitivity sensitivity) {
    Arrays.fill(sensitivities, range.from, range.to, sensitivity.code());
  }

  void addTerm(Slice range, Sensitivity sensitivity) {
    if (Words.nextStart(range, range.from) < range.to) {
      mark(range, sensitivity);
      terms.add(new Term(range, sensitivity, false));
    }
  }

  Sensitivity sensitivityAt(int index) {
    return Sensitivity.of(sensitivities[index]);
  }
}
