package io.spike.bench;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Draws up to three series as SVG. */
final class LinePlot {

  private static final int LEFT = 64;
  private static final int TOP = 40;
  private static final int WIDTH = 640;
  private static final int HEIGHT = 240;
  private static final int TICKS = 5;
  private static final int LEGEND_ROW = 16;
  /** Distinguishable with color blindness. */
  private static final List<String> COLORS = List.of("#0072b2", "#d55e00", "#009e73");

  record Line(String name, List<Double> values) {}

  private LinePlot() {}

  /** Each value is the mean of one interval. */
  static String draw(String title, Duration interval, List<Line> lines) {
    int intervals = maxLength(lines);
    return draw(title, lines, at -> WIDTH * (2 * at + 1) / (2 * intervals),
        tick -> interval.toSeconds() * intervals * tick / TICKS + " s");
  }

  /** Each value is the state after as many steps as its index. */
  static String drawSteps(String title, List<Line> lines) {
    int stepsPerTick = Math.ceilDiv(maxLength(lines) - 1, TICKS);
    return draw(title, lines, at -> WIDTH * at / (stepsPerTick * TICKS), tick -> Integer.toString(stepsPerTick * tick));
  }

  private static int maxLength(List<Line> lines) {
    return lines.stream().mapToInt(line -> line.values.size()).max().orElse(1);
  }

  private static String draw(String title, List<Line> lines, IntUnaryOperator x, IntFunction<String> tickLabel) {
    double gridStep = gridStep(lines.stream().flatMap(line -> line.values.stream()).reduce(1.0, Math::max));
    StringBuilder svg = new StringBuilder(String.format(Locale.ROOT, """
        <svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d' font-family='sans-serif' font-size='12'>
        <rect width='100%%' height='100%%' fill='white'/>
        <text x='%d' y='20' font-size='14'>%s</text>
        """, LEFT + WIDTH + 64, TOP + HEIGHT + 32, LEFT, title));
    for (int tick = 0; tick <= TICKS; tick++) {
      int y = TOP + HEIGHT - HEIGHT * tick / TICKS;
      svg.append(String.format(Locale.ROOT, """
          <path d='M%d %dh%d' stroke='#ddd'/><text x='%d' y='%d' text-anchor='end'>%,.0f</text>
          <text x='%d' y='%d' text-anchor='middle'>%s</text>
          """, LEFT, y, WIDTH, LEFT - 8, y + 4, gridStep * tick, LEFT + WIDTH * tick / TICKS, TOP + HEIGHT + 20,
          tickLabel.apply(tick)));
    }
    for (int i = 0; i < lines.size(); i++) {
      List<Double> values = lines.get(i).values;
      String points = IntStream.range(0, values.size())
          .mapToObj(at -> (LEFT + x.applyAsInt(at)) + "," + y(values.get(at), gridStep))
          .collect(Collectors.joining(" "));
      svg.append(String.format(Locale.ROOT, """
          <polyline points='%1$s' fill='none' stroke='%2$s' stroke-width='2'/>
          <text x='%3$d' y='%4$d' fill='%2$s'>%5$s</text>
          """, points, COLORS.get(i % COLORS.size()), LEFT + WIDTH + 8, TOP + 4 + LEGEND_ROW * i,
          lines.get(i).name));
    }
    return svg.append("</svg>\n").toString();
  }

  /** The distance between grid lines, rounded up to one significant digit. */
  private static double gridStep(double highest) {
    double magnitude = Math.pow(10, Math.floor(Math.log10(highest / TICKS)));
    return Math.ceil(highest / TICKS / magnitude) * magnitude;
  }

  private static int y(double value, double gridStep) {
    return TOP + HEIGHT - (int) Math.round(HEIGHT * value / (gridStep * TICKS));
  }
}
