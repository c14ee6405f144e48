package io.spike.cli.secret;

import io.spike.api.wire.RawJson;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the lines that differ between two texts. The console's {@code line-diff.ts} does the same. */
final class LineDiff {

  /** Bounds time and memory. Beyond it, equal lines between the first and the last difference may count as changed. */
  private static final long MAX_LINE_PAIRS = 4_000_000;

  private LineDiff() {}

  /** @param number from 1; in the second text if the line is added, otherwise in the first */
  record ChangedLine(boolean isAdded, int number, String text) {

    @Override
    public String toString() {
      return (isAdded ? "+" : "-") + number;
    }
  }

  /** Empty unless both values are strings and one has several lines. */
  static List<ChangedLine> between(@Nullable RawJson from, @Nullable RawJson to) {
    if (from == null || to == null || !from.isString() || !to.isString())
      return List.of();
    List<String> before = List.of(from.text().split("\n", -1));
    List<String> after = List.of(to.text().split("\n", -1));
    return before.size() == 1 && after.size() == 1 ? List.of() : compare(before, after);
  }

  static List<ChangedLine> compare(List<String> before, List<String> after) {
    int shorter = Math.min(before.size(), after.size());
    int head = 0;
    while (head < shorter && before.get(head).equals(after.get(head)))
      head++;
    int tail = 0;
    while (head + tail < shorter && before.reversed().get(tail).equals(after.reversed().get(tail)))
      tail++;
    return align(before.subList(head, before.size() - tail), after.subList(head, after.size() - tail), head + 1);
  }

  private static List<ChangedLine> align(List<String> before, List<String> after, int firstNumber) {
    int[][] common = (long) before.size() * after.size() > MAX_LINE_PAIRS ? null : commonLengths(before, after);
    List<ChangedLine> changed = new ArrayList<>();
    int i = 0;
    int j = 0;
    while (i < before.size() || j < after.size()) {
      if (i < before.size() && j < after.size() && before.get(i).equals(after.get(j))) {
        i++;
        j++;
      } else if (i < before.size() && (j == after.size() || common == null || common[i + 1][j] >= common[i][j + 1])) {
        changed.add(new ChangedLine(false, firstNumber + i, before.get(i)));
        i++;
      } else {
        changed.add(new ChangedLine(true, firstNumber + j, after.get(j)));
        j++;
      }
    }
    return changed;
  }

  /** The length of the longest common subsequence for each pair of suffixes. */
  private static int[][] commonLengths(List<String> before, List<String> after) {
    int[][] lengths = new int[before.size() + 1][after.size() + 1];
    for (int i = before.size() - 1; i >= 0; i--) {
      for (int j = after.size() - 1; j >= 0; j--) {
        lengths[i][j] = before.get(i).equals(after.get(j))
            ? lengths[i + 1][j + 1] + 1
            : Math.max(lengths[i + 1][j], lengths[i][j + 1]);
      }
    }
    return lengths;
  }
}
