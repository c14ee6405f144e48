package io.spike.bench;

import io.spike.bench.command.BenchVerb;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.Parsed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** {@code spike bench compare}: shows two {@link ReportJson} files side by side. */
final class CompareCommand extends BenchVerb {

  private static final JsonFactory JSON = new JsonFactory();
  private static final double MILLIS = 1000;
  private static final String WHAT = "what";
  private static final String ROW = " %9s %10s %10s %7s %17s %17s %17s%n";
  private static final int MIN_WIDTH = 10;

  /** Fields that must be equal in both files. */
  private static final Set<String> CONDITIONS = Set.of("valueBytes", "asked", "cpus");

  /** One file: its conditions and its measurements. */
  private record Run(Map<String, Double> conditions, Map<String, Measured> medians) {}

  /** A measured round, keyed by field name. */
  private record Measured(Map<String, String> words, Map<String, Double> figures) {

    String word(String field) {
      return words.getOrDefault(field, "");
    }

    double get(String figure) {
      return figures.getOrDefault(figure, Double.NaN);
    }

    /** Server CPU milliseconds per operation; NaN if not measured. */
    double cost() {
      return get("serversCpuSeconds") * MILLIS / get("completed");
    }
  }

  private Path before = Path.of("");
  private Path after = Path.of("");

  @Override
  public Command command() {
    return Command.named("compare", "BEFORE AFTER", "Compare the results in two --json files side by side.");
  }

  @Override
  public void read(Parsed given) throws CommandException {
    List<String> files = given.arguments(2, 2);
    before = Path.of(files.getFirst());
    after = Path.of(files.getLast());
  }

  @Override
  public int call() throws BenchException {
    Run first = read(before);
    Run second = read(after);
    for (String condition : new TreeSet<>(CONDITIONS)) {
      if (!Objects.equals(first.conditions.get(condition), second.conditions.get(condition)))
        throw new BenchException(before + " and " + after + " differ in " + condition);
    }
    Map<String, Measured> right = second.medians;
    List<String> common = first.medians.keySet().stream().filter(right::containsKey).toList();
    if (common.isEmpty())
      throw new BenchException(before + " and " + after + " have no measurements in common");
    int width = common.stream().mapToInt(key -> Objects.requireNonNull(right.get(key)).word(WHAT).length()).max()
        .orElse(0);
    String name = "%-" + Math.max(width, MIN_WIDTH) + "s";
    StringBuilder out = new StringBuilder(String.format(Locale.ROOT, name + ROW, "", "in flight", "ops/s", "after",
        "ratio", "p50 ms, after", "p99 ms, after", "server ms, after"));
    for (String key : common) {
      Measured old = Objects.requireNonNull(first.medians.get(key));
      out.append(String.format(Locale.ROOT, name, old.word(WHAT)))
          .append(row(old, Objects.requireNonNull(right.get(key))));
    }
    out().print(out);
    out().flush();
    return Bench.OK;
  }

  private static String row(Measured old, Measured now) {
    return String.format(Locale.ROOT, ROW, number(old.get("inFlight"), 0), number(old.get("rate"), 0),
        number(now.get("rate"), 0), number(now.get("rate") / old.get("rate"), 2),
        pair(old.get("p50"), now.get("p50"), 2), pair(old.get("p99"), now.get("p99"), 2),
        pair(old.cost(), now.cost(), 3));
  }

  private static String pair(double old, double now, int digits) {
    return number(old, digits) + " " + number(now, digits);
  }

  private static String number(double value, int digits) {
    return Double.isNaN(value) ? "-" : String.format(Locale.ROOT, "%." + digits + "f", value);
  }

  /** The median round by rate, per subject and concurrency level. */
  private static Map<String, Measured> medians(List<Measured> found) {
    Map<String, List<Measured>> all = new TreeMap<>();
    for (Measured measured : found) {
      all.computeIfAbsent(String.format(Locale.ROOT, "%s %09.0f", measured.word(WHAT), measured.get("inFlight")),
          _ -> new ArrayList<>()).add(measured);
    }
    Map<String, Measured> medians = new TreeMap<>();
    all.forEach((key, rounds) -> {
      rounds.sort(Comparator.comparingDouble(measured -> measured.get("rate")));
      medians.put(key, rounds.get((rounds.size() - 1) / 2));
    });
    return medians;
  }

  private static Run read(Path file) throws BenchException {
    Map<String, Double> conditions = new TreeMap<>();
    List<Measured> found = new ArrayList<>();
    try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), Files.readString(file))) {
      in.nextToken();
      for (@Nullable
      String name; (name = in.nextName()) != null;) {
        JsonToken token = in.nextToken();
        if (CONDITIONS.contains(name) && token.isNumeric()) {
          conditions.put(name, in.getDoubleValue());
        } else if (token == JsonToken.START_ARRAY && name.equals("measured")) {
          while (in.nextToken() == JsonToken.START_OBJECT) {
            found.add(measured(in));
          }
        } else {
          in.skipChildren();
        }
      }
    } catch (IOException | JacksonException e) {
      throw new BenchException(file + " cannot be read: " + e.getMessage(), e);
    }
    if (found.isEmpty())
      throw new BenchException(file + " contains no results from 'spike bench --json'");
    return new Run(conditions, medians(found));
  }

  private static Measured measured(JsonParser in) {
    Map<String, String> words = new TreeMap<>();
    Map<String, Double> figures = new TreeMap<>();
    for (@Nullable
    String name; (name = in.nextName()) != null;) {
      switch (in.nextToken()) {
        case VALUE_STRING -> words.put(name, in.getString());
        case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> figures.put(name, in.getDoubleValue());
        default -> in.skipChildren();
      }
    }
    return new Measured(words, figures);
  }
}
