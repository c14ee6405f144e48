package io.spike.bench;

import io.spike.cli.line.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The flags that compare SPIKE's write throughput with a baseline: plain Apache Ratis (the Raft library), with writes
 * submitted inside the leader's process.
 *
 * @param isEnabled whether to measure Ratis
 * @param minRatio the minimum ratio of our throughput to unbatched Ratis; null for none
 */
record BaselineOptions(boolean isEnabled, @Nullable Double minRatio) {

  /** The baseline's number of concurrent writers. It is compared with SPIKE's round at the same concurrency. */
  static final int WRITERS = 64;
  /** The defaults. */
  static final BaselineOptions DEFAULTS = new BaselineOptions(true, null);

  private static final String NO_BASELINE = "--no-baseline";
  private static final String AT_LEAST = "--at-least";

  static Command addTo(Command command) {
    return command
        .with(Flag.toggle(
            "skip the Ratis-only baselines (unbatched and batched), which otherwise run alternately with writes at "
                + WRITERS + " in flight",
            NO_BASELINE))
        .with(
            Flag.value("X", "fail if throughput at " + WRITERS + " in flight is below X times that of unbatched Ratis",
                AT_LEAST));
  }

  static BaselineOptions of(ParsedArguments given) throws CommandException {
    return new BaselineOptions(!given.has(NO_BASELINE), given.has(AT_LEAST) ? given.decimal(AT_LEAST) : null);
  }

  boolean hasMinRatio() {
    return minRatio != null;
  }

  /** Whether {@code report} has comparable rounds and all of them reach the minimum; true if none is set. */
  boolean isMinRatioReached(Report report) {
    if (minRatio == null)
      return true;
    List<Double> ratios = report.baselines().stream()
        .filter(reference -> reference.key().equals(RatisBaselineMode.UNBATCHED.key()))
        .flatMap(reference -> report.throughputRatios(reference).stream()).toList();
    return !ratios.isEmpty() && ratios.stream().allMatch(ratio -> ratio >= minRatio);
  }
}
