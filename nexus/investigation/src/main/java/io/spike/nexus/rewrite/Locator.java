package io.spike.nexus.rewrite;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.ByteRange;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the value that fills a range. The server finds ranges without knowing the format, so one may be no value at all. */
final class Locator {

  private static final int MAX_DEPTH = 6;

  private Locator() {}

  /** @param ranges see {@link io.spike.api.PlannedPlace#ranges} */
  static Optional<List<Step>> locate(List<Step> steps, String text, List<ByteRange> ranges) {
    byte[] bytes = text.getBytes(UTF_8);
    if (ranges.isEmpty() || ranges.getFirst().offset() + ranges.getFirst().length() > bytes.length)
      return Optional.empty();
    int offset = (int) ranges.getFirst().offset();
    return locate(steps, text, new String(bytes, 0, offset, UTF_8).length(),
        new String(bytes, 0, offset + (int) ranges.getFirst().length(), UTF_8).length(),
        ranges.subList(1, ranges.size()));
  }

  private static Optional<List<Step>> locate(List<Step> steps, String text, int from, int to, List<ByteRange> inner) {
    boolean isWhole = text.substring(0, from).isBlank() && text.substring(to).isBlank();
    if (isWhole && (inner.isEmpty() || Syntax.PEM_BLOCK.matcher(text.strip()).matches()))
      return Optional.of(steps);
    if (steps.size() == MAX_DEPTH)
      return Optional.empty();
    String name = steps.getLast().path().getLast();
    for (Syntax syntax : Syntax.values()) {
      List<Scalar> all = syntax.isEncoding() == isWhole ? syntax.parse(name, text) : List.of();
      Scalar holder = all.stream().filter(each -> each.from <= from && to <= each.to).findFirst().orElse(null);
      if (holder == null)
        continue;
      List<Step> longer = Stream.concat(steps.stream(), Stream.of(Step.to(holder, all, syntax, name))).toList();
      Optional<List<Step>> found = holder.hasEscapes() && !inner.isEmpty() && holder.from == from && holder.to == to
          ? locate(longer, holder.value, inner)
          : locateInside(longer, holder, from, to, inner);
      // One line can be an assignment or a connection string, but a file has only one syntax.
      if (found.isPresent() || syntax != Syntax.DOTENV || all.size() > 1)
        return found;
    }
    return Optional.empty();
  }

  private static Optional<List<Step>> locateInside(List<Step> steps, Scalar holder, int from, int to,
      List<ByteRange> inner) {
    int start = holder.indexInValue(from);
    int end = holder.indexInValue(to);
    return start < end && end <= holder.value.length()
        ? locate(steps, holder.value, start, end, inner)
        : Optional.empty();
  }
}
