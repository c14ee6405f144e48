package io.spike.chaos.report;

import static java.util.stream.Collectors.joining;

import io.spike.chaos.history.Event.Elected;
import io.spike.chaos.history.Event.FaultWindow;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Workload;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** Draws the latency of each read and write over time, with fault windows and leader changes, as SVG. */
public final class LatencyPlot {

  private static final long SECOND = 1_000_000_000;
  private static final int LEFT = 60;
  private static final int TOP = 140;
  private static final int HEIGHT = 280;
  private static final int BOTTOM = TOP + HEIGHT;
  private static final int MIN_WIDTH = 860;
  private static final int PIXELS_PER_SECOND = 4;
  /** The logarithmic axis runs from 1 ms to 10^DECADES ms. */
  private static final double DECADES = 4.3;
  private static final List<String> AXIS_LABELS = List.of("1 ms", "10 ms", "100 ms", "1 s", "10 s");

  private final StringBuilder svg = new StringBuilder();
  private final List<Operation> operations;
  private final long start;
  private final double seconds;
  private final int width;

  private LatencyPlot(History history) {
    operations = history.operations().filter(operation -> operation.is(Workload.REGISTER)).toList();
    start = operations.stream().mapToLong(Operation::call).min().orElse(0);
    seconds = Math.max(1, (operations.stream().mapToLong(Operation::end).max().orElse(0) - start) / 1e9);
    width = Math.max(MIN_WIDTH, (int) (seconds * PIXELS_PER_SECOND));
  }

  public static String draw(History history, String title) {
    LatencyPlot plot = new LatencyPlot(history);
    plot.add("<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d' font-family='sans-serif' font-size='12'>",
        LEFT + plot.width + 80, BOTTOM + 56);
    plot.add("<rect width='100%%' height='100%%' fill='white'/><text x='%d' y='20' font-size='14'>%s</text>", LEFT,
        title);
    history.eventsOfType(FaultWindow.class).forEach(plot::drawFault);
    plot.drawAxes();
    history.eventsOfType(Elected.class).skip(1).forEach(elected -> plot
        .add("<path d='M%d %dv%d' stroke='#333' stroke-dasharray='2 4'/>", plot.x(elected.time()), TOP, HEIGHT));
    Predicate<Operation> responded = operation -> operation.is(Outcome.OK) || operation.is(Outcome.REJECTED);
    Predicate<Operation> write = operation -> operation.request().action().createsVersion();
    plot.drawSeries(0, "read", "#0072b2", responded.and(write.negate()));
    plot.drawSeries(1, "write", "#009e73", responded.and(write));
    plot.drawSeries(2, "503 or no response", "#d55e00", responded.negate());
    plot.add("<path d='M%d %dv12' stroke='#333' stroke-dasharray='2 2'/><text x='%d' y='%d'>new leader</text></svg>",
        LEFT + 460, BOTTOM + 34, LEFT + 470, BOTTOM + 44);
    return plot.svg.toString();
  }

  private void drawFault(FaultWindow fault) {
    int x = x(fault.start());
    add("<rect x='%d' y='%d' width='%d' height='%d' fill='#000' opacity='.08'/>", x, TOP,
        Math.max(2, x(fault.end()) - x), HEIGHT);
    add("<text transform='translate(%d %d) rotate(-45)'>%s</text>", x + 6, TOP - 4, fault.fault());
  }

  private void drawAxes() {
    for (int decade = 0; decade < AXIS_LABELS.size(); decade++) {
      int y = y(Math.pow(10, decade));
      add("<path d='M%d %dh%d' stroke='#ccc'/><text x='%d' y='%d' text-anchor='end'>%s</text>", LEFT, y, width,
          LEFT - 6, y + 4, AXIS_LABELS.get(decade));
    }
    long interval = (seconds > 120 ? 30 : 10) * SECOND;
    for (long time = Math.ceilDiv(start, interval) * interval; x(time) <= LEFT + width; time += interval) {
      add("<text x='%d' y='%d' text-anchor='middle'>%d s</text>", x(time), BOTTOM + 18, time / SECOND);
    }
  }

  private void drawSeries(int index, String label, String color, Predicate<Operation> filter) {
    // Points that fall on the same pixel are drawn once, which keeps the file small.
    String points = operations.stream().filter(filter)
        .map(operation -> "M" + x(operation.call()) + " " + y((operation.end() - operation.call()) / 1e6) + "h0")
        .distinct().collect(joining());
    add("<path d='%s' stroke='%s' stroke-width='2.5' stroke-linecap='round' opacity='.7'/>", points, color);
    add("<circle cx='%d' cy='%d' r='4' fill='%s'/><text x='%d' y='%d'>%s</text>", LEFT + 140 * index, BOTTOM + 40,
        color,
        LEFT + 140 * index + 10, BOTTOM + 44, label);
  }

  private int x(long time) {
    return LEFT + (int) (width * (time - start) / 1e9 / seconds);
  }

  private static int y(double millis) {
    return BOTTOM - (int) (HEIGHT * Math.clamp(Math.log10(millis) / DECADES, 0, 1));
  }

  @SuppressWarnings("AnnotateFormatMethod")
  private void add(String format, Object... arguments) {
    svg.append(String.format(Locale.ROOT, format, arguments)).append('\n');
  }
}
