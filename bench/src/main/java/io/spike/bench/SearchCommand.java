package io.spike.bench;

import io.spike.api.ListKeysRequest;
import io.spike.api.ListKeysResponse;
import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.SecretValues;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntSupplier;

/** {@code spike bench search}: how the times of a listing and of a key search grow with the number of secrets. */
final class SearchCommand extends ReportingCommand {

  private static final int GROWTH_FACTOR = 10;
  private static final int MAX_RATIO = 12;
  private static final int VALUE_BYTES = 256;
  private static final int WARM_UP_SCANS = 2;
  private static final String KEY = "STRIPE_SECRET_KEY";

  private int secrets;
  private int repetitions;

  @Override
  public Command command() {
    return Command.named("search", "", "Compare listing and key search over many secrets and a tenth of them.",
        "Times all pages of a recursive listing, and of a search for a key that one secret has, on a temporary node.",
        "Exits with " + Bench.THRESHOLD_MISSED + " if a ratio is above " + MAX_RATIO + ".")
        .with(Flag.value("N", "number of secrets", "--secrets").withDefault(100_000))
        .with(Flag.value("N", "number of listings and searches at each size", "--times").withDefault(7))
        .with(jsonFlag());
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    secrets = requirePositiveFlag(given, "--secrets");
    repetitions = requirePositiveFlag(given, "--times");
    readJsonFlag(given);
    if (secrets % GROWTH_FACTOR != 0)
      throw CommandException.usage("--secrets must be a multiple of " + GROWTH_FACTOR + ".");
  }

  @Override
  public int call() throws BenchException, InterruptedException {
    printProgress("starting a cluster");
    // One node serves each scan, so more would only slow the setup.
    try (Cluster cluster = TemporaryCluster.start(Bench.launcher(), Bench.workDirectory(), 1, List.of());
        StoreFiller filler = new StoreFiller(cluster, VALUE_BYTES);
        SpikeClient client = SpikeClient.open(cluster.settings());
        SecretValues values = SecretValues.of(Map.of(KEY, "v"))) {
      client.put("apps/payments", values);
      List<Series> few = fillAndMeasure(client, filler, secrets / GROWTH_FACTOR);
      List<Series> many = fillAndMeasure(client, filler, secrets);
      double listing = printRatio("listing", few.getFirst(), many.getFirst());
      double search = printRatio("key search", few.getLast(), many.getLast());
      int exitCode = finish(new Report("search", cluster.description(), 0, 0, many, few));
      return Math.max(listing, search) > MAX_RATIO ? Bench.THRESHOLD_MISSED : exitCode;
    }
  }

  private List<Series> fillAndMeasure(SpikeClient client, StoreFiller filler, int size)
      throws BenchException, InterruptedException {
    printProgress("measuring " + size + " secrets");
    filler.fillTo(size - 1);
    return List.of(measure("list", size, size, () -> countListed(client)),
        measure("search", size, 1, () -> countMatches(client)));
  }

  private Series measure(String name, int size, int expected, IntSupplier scan) throws BenchException {
    // A cold node would slow the smaller size more, and so lower the ratio.
    for (int i = 0; i < WARM_UP_SCANS * (secrets / size); i++) {
      time(scan, expected);
    }
    List<Round> rounds = new ArrayList<>();
    for (int i = 0; i < repetitions; i++) {
      rounds.add(Round.ofSingleOperation(time(scan, expected)));
    }
    return new Series(name + "-" + size, size + " secrets", rounds);
  }

  private static Duration time(IntSupplier scan, int expected) throws BenchException {
    long started = System.nanoTime();
    int found = scan.getAsInt();
    if (found != expected)
      throw new BenchException("a scan found " + found + " secrets instead of " + expected);
    return Duration.ofNanos(System.nanoTime() - started);
  }

  private double printRatio(String name, Series few, Series many) {
    double ratio = medianMillis(many) / medianMillis(few);
    out().printf(Locale.ROOT, "%s: median %.0f ms for %s, %.0f ms for %s, ratio %.2f (at most %d)%n", name,
        medianMillis(many), many.title(), medianMillis(few), few.title(), ratio, MAX_RATIO);
    return ratio;
  }

  private static int countListed(SpikeClient client) {
    int count = 0;
    for (ListNamesRequest request = ListNamesRequest.below("apps/", true);;) {
      ListNamesAnswer page = client.names(request);
      count += page.names().size();
      if (page.next().isEmpty())
        return count;
      request = request.next(page);
    }
  }

  private static int countMatches(SpikeClient client) {
    int count = 0;
    for (ListKeysRequest request = ListKeysRequest.below("apps/", KEY);;) {
      ListKeysResponse page = client.call(SecretEndpoints.SECRET_KEYS, request);
      count += page.secrets().size();
      if (page.next().isEmpty())
        return count;
      request = request.next(page);
    }
  }
}
