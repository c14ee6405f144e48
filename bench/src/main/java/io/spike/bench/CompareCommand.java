package io.spike.bench;

import io.spike.bench.command.BenchSubcommand;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.ParsedArguments;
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
final class CompareCommand extends BenchSubcommand {

  private static final JsonFactory JSON = new JsonFactory();
  private static final double MILLIS_PER_SECOND = 1000;
  private static final String NAME_FIELD = "what";
  private static final String ROW = " %9s %10s %10s %7s %17s %17s %17s%n";
  private static final int MIN_WIDTH = 10;

  /** Fields that must be equal in both files. */
  private static final Set<String> CONDITIONS = Set.of("valueBytes", "asked", "cpus");

  /** One file: its conditions and its measurements. */
  private record ResultFile(Map<String, Double> conditions, Map<String, MeasuredRound> medians) {}

  /** A measured round, keyed by field name. */
  private record MeasuredRound(Map<String, String> textFields, Map<String, Double> numericFields) {

    String textField(String field) {
      return textFields.getOrDefault(field, "");
    }

    double numericField(String fieldName) {
      return numericFields.getOrDefault(fieldName, Double.NaN);
    }

    /** Server CPU milliseconds per operation; NaN if not measured. */
    double serverCpuMillisPerOperation() {
      return numericField("serversCpuSeconds") * MILLIS_PER_SECOND / numericField("completed");
    }
  }

  private Path before = Path.of("");
  private Path after = Path.of("");

  @Override
  public Command command() {
    return Command.named("compare", "BEFORE AFTER", "Compare the results in two --json files side by side.");
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    List<String> files = given.arguments(2, 2);
    before = Path.of(files.getFirst());
    after = Path.of(files.getLast());
  }

  @Override
  public int call() throws BenchException {
    ResultFile first = read(before);
    ResultFile second = read(after);
    for (String condition : new TreeSet<>(CONDITIONS)) {
      if (!Objects.equals(first.conditions.get(condition), second.conditions.get(condition)))
        throw new BenchException(before + " and " + after + " differ in " + condition);
    }
    Map<String, MeasuredRound> afterMedians = second.medians;
    List<String> common = first.medians.keySet().stream().filter(afterMedians::containsKey).toList();
    if (common.isEmpty())
      throw new BenchException(before + " and " + after + " have no measurements in common");
    int width = common.stream()
        .mapToInt(key -> Objects.requireNonNull(afterMedians.get(key)).textField(NAME_FIELD).length()).max()
        .orElse(0);
    String name = "%-" + Math.max(width, MIN_WIDTH) + "s";
    StringBuilder out = new StringBuilder(String.format(Locale.ROOT, name + ROW, "", "in flight", "ops/s", "after",
        "ratio", "p50 ms, after", "p99 ms, after", "server ms, after"));
    for (String key : common) {
      MeasuredRound old = Objects.requireNonNull(first.medians.get(key));
      out.append(String.format(Locale.ROOT, name, old.textField(NAME_FIELD)))
          .append(row(old, Objects.requireNonNull(afterMedians.get(key))));
    }
    out().print(out);
    out().flush();
    return Bench.OK;
  }

  private static String row(MeasuredRound old, MeasuredRound updated) {
    return String.format(Locale.ROOT, ROW, formatNumber(old.numericField("inFlight"), 0),
        formatNumber(old.numericField("rate"), 0),
        formatNumber(updated.numericField("rate"), 0),
        formatNumber(updated.numericField("rate") / old.numericField("rate"), 2),
        formatPair(old.numericField("p50"), updated.numericField("p50"), 2),
        formatPair(old.numericField("p99"), updated.numericField("p99"), 2),
        formatPair(old.serverCpuMillisPerOperation(), updated.serverCpuMillisPerOperation(), 3));
  }

  private static String formatPair(double old, double updated, int digits) {
    return formatNumber(old, digits) + " " + formatNumber(updated, digits);
  }

  private static String formatNumber(double value, int digits) {
    return Double.isNaN(value) ? "-" : String.format(Locale.ROOT, "%." + digits + "f", value);
  }

  /** The median round by rate, per subject and concurrency level. */
  private static Map<String, MeasuredRound> medians(List<MeasuredRound> found) {
    Map<String, List<MeasuredRound>> all = new TreeMap<>();
    for (MeasuredRound measured : found) {
      all.computeIfAbsent(
          String.format(Locale.ROOT, "%s %09.0f", measured.textField(NAME_FIELD), measured.numericField("inFlight")),
          _ -> new ArrayList<>()).add(measured);
    }
    Map<String, MeasuredRound> medians = new TreeMap<>();
    all.forEach((key, rounds) -> {
      rounds.sort(Comparator.comparingDouble(measured -> measured.numericField("rate")));
      medians.put(key, rounds.get((rounds.size() - 1) / 2));
    });
    return medians;
  }

  private static ResultFile read(Path file) throws BenchException {
    Map<String, Double> conditions = new TreeMap<>();
    List<MeasuredRound> found = new ArrayList<>();
    try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), Files.readString(file))) {
      in.nextToken();
      for (@Nullable
      String name; (name = in.nextName()) != null;) {
        JsonToken token = in.nextToken();
        if (CONDITIONS.contains(name) && token.isNumeric()) {
          conditions.put(name, in.getDoubleValue());
        } else if (token == JsonToken.START_ARRAY && name.equals("measured")) {
          while (in.nextToken() == JsonToken.START_OBJECT) {
            found.add(parseRound(in));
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
    return new ResultFile(conditions, medians(found));
  }

  private static MeasuredRound parseRound(JsonParser in) {
    Map<String, String> textFields = new TreeMap<>();
    Map<String, Double> numericFields = new TreeMap<>();
    for (@Nullable
    String name; (name = in.nextName()) != null;) {
      switch (in.nextToken()) {
        case VALUE_STRING -> textFields.put(name, in.getString());
        case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> numericFields.put(name, in.getDoubleValue());
        default -> in.skipChildren();
      }
    }
    return new MeasuredRound(textFields, numericFields);
  }
}
