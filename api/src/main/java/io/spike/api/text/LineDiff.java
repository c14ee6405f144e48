package io.spike.api.text;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.patch.AbstractDelta;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/** Finds the lines that differ between two texts. It needs this module's optional dependency, java-diff-utils. */
public final class LineDiff {

  /** Bounds time and memory, which grow with its square. Beyond it, all lines count as changed. */
  private static final int MAX_CHANGED_LINES = 4_000;

  private LineDiff() {}

  /** @param number from 1; in the second text if the line is added, otherwise in the first */
  public record ChangedLine(boolean isAdded, int number, String text) {

    @Override
    public String toString() {
      return (isAdded ? "+" : "-") + number;
    }
  }

  /**
   * Empty unless one text has several lines.
   *
   * @param isOutOfTime once true, all lines count as changed
   */
  public static List<ChangedLine> between(String from, String to, BooleanSupplier isOutOfTime) {
    List<String> before = List.of(from.split("\n", -1));
    List<String> after = List.of(to.split("\n", -1));
    return before.size() == 1 && after.size() == 1 ? List.of() : compare(before, after, isOutOfTime);
  }

  static List<ChangedLine> compare(List<String> before, List<String> after, BooleanSupplier isOutOfTime) {
    List<ChangedLine> changed = new ArrayList<>();
    try {
      for (AbstractDelta<String> delta : DiffUtils.diff(before, after, new ChangeLimit(isOutOfTime)).getDeltas()) {
        addLines(changed, false, delta.getSource().getPosition(), delta.getSource().getLines());
        addLines(changed, true, delta.getTarget().getPosition(), delta.getTarget().getLines());
      }
    } catch (CancellationException ignored) {
      addLines(changed, false, 0, before);
      addLines(changed, true, 0, after);
    }
    return changed;
  }

  private static void addLines(List<ChangedLine> changed, boolean isAdded, int offset, List<String> lines) {
    for (int i = 0; i < lines.size(); i++) {
      changed.add(new ChangedLine(isAdded, offset + i + 1, lines.get(i)));
    }
  }

  private record ChangeLimit(BooleanSupplier isOutOfTime) implements DiffAlgorithmListener {
    @Override
    public void diffStart() {}

    @Override
    public void diffStep(int changedLines, int max) {
      if (changedLines > MAX_CHANGED_LINES || isOutOfTime.getAsBoolean())
        throw new CancellationException();
    }

    @Override
    public void diffEnd() {}
  }
}
