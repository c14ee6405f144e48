package io.spike.cli.secret;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.patch.AbstractDelta;
import io.spike.api.wire.RawJson;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Finds the lines that differ between two texts. */
final class LineDiff {

  /** Bounds time and memory, which grow with its square. Beyond it, all lines count as changed. */
  private static final int MAX_CHANGED_LINES = 4_000;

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
    List<ChangedLine> changed = new ArrayList<>();
    try {
      for (AbstractDelta<String> delta : DiffUtils.diff(before, after, new ChangeLimit()).getDeltas()) {
        addLines(changed, false, delta.getSource().getPosition(), delta.getSource().getLines());
        addLines(changed, true, delta.getTarget().getPosition(), delta.getTarget().getLines());
      }
    } catch (CancellationException _) {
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

  private static final class ChangeLimit implements DiffAlgorithmListener {
    @Override
    public void diffStart() {}

    @Override
    public void diffStep(int changedLines, int max) {
      if (changedLines > MAX_CHANGED_LINES)
        throw new CancellationException();
    }

    @Override
    public void diffEnd() {}
  }
}
