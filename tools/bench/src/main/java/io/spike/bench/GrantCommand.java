package io.spike.bench;

import io.spike.api.GrantAccessRequest;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.ListAccessRequest;
import io.spike.api.LoginRequest;
import io.spike.api.PutIssuerRequest;
import io.spike.api.RevokeAccessRequest;
import io.spike.api.access.AccessLevel;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.bench.command.BenchSubcommand;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.testkit.JwtSigner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/** {@code bench.sh grant}: whether granting and revoking access cost more on a node that knows more identities. */
final class GrantCommand extends BenchSubcommand {

  private static final String ISSUER = "sso";
  private static final String PATH = "bench/";
  private static final int FEW_IDENTITIES = 200;
  private static final int GROUP_SIZE = 20;
  private static final int LOGIN_THREADS = 32;
  private static final int WARM_UP_ROUNDS = 2;

  private int identities;
  private int rounds;
  private int requests;

  /** Of one request, in milliseconds. */
  private record Cost(double elapsed, double cpu) {}

  @Override
  public Command command() {
    return Command.named("grant", "", "Compare the cost of a grant with few and with many known identities.",
        "Starts two temporary nodes, and logs " + FEW_IDENTITIES + " people in at one and --identities at the other.",
        "It then grants and revokes access on both, in alternating rounds. Requires Linux.")
        .with(Flag.value("N", "known identities of the larger node", "--identities").withDefault(20_000))
        .with(Flag.value("N", "measured rounds", "--rounds").withDefault(5))
        .with(Flag.value("N", "grants, and revocations, in each round", "--requests").withDefault(100));
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    identities = requirePositiveFlag(given, "--identities");
    rounds = requirePositiveFlag(given, "--rounds");
    requests = requirePositiveFlag(given, "--requests");
    if (identities < FEW_IDENTITIES)
      throw CommandException.usage("--identities must be at least " + FEW_IDENTITIES + ".");
    if (requests > FEW_IDENTITIES)
      throw CommandException.usage("--requests must be at most " + FEW_IDENTITIES + ".");
  }

  @Override
  public int call() throws Exception {
    try (Node few = new Node(); Node many = new Node()) {
      // The same number of logins at both, so that neither JVM has compiled more of its code.
      printProgress("logging in " + identities + " times at each node");
      few.logIn(FEW_IDENTITIES, identities);
      many.logIn(identities, identities);
      for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
        printProgress(round < 0 ? "warming up" : "round " + (round + 1) + " of " + rounds);
        for (Node node : round % 2 == 0 ? List.of(few, many) : List.of(many, few))
          node.runRound(subjects(round), round >= 0);
      }
      printRow("grant, node CPU", few.grants, many.grants, Cost::cpu);
      printRow("grant, elapsed", few.grants, many.grants, Cost::elapsed);
      printRow("revoke, node CPU", few.revocations, many.revocations, Cost::cpu);
      printRow("revoke, elapsed", few.revocations, many.revocations, Cost::elapsed);
      return Bench.OK;
    }
  }

  /** Known and unknown people and groups, because the check of a name's spelling differs for each. */
  private List<String> subjects(int round) {
    return IntStream.range(0, requests).mapToObj(i -> switch (i % 4) {
      case 0 -> address(i);
      case 1 -> "new" + round + "-" + address(i);
      case 2 -> "group:" + ISSUER + ":" + group(i);
      default -> "group:" + ISSUER + ":new" + round + "-" + i;
    }).toList();
  }

  private static String address(int person) {
    return "person" + person + "@example.org";
  }

  private static String group(int person) {
    return "team" + person / GROUP_SIZE;
  }

  private void printRow(String title, List<Cost> few, List<Cost> many, ToDoubleFunction<Cost> figure) {
    double base = median(few, figure);
    double large = median(many, figure);
    out().printf(Locale.ROOT, "%s: %.1f ms with %d identities, %.1f ms with %d, ratio %s%n", title, base,
        FEW_IDENTITIES, large, identities,
        base > 0 ? String.format(Locale.ROOT, "%.2f", large / base) : "unknown; raise --requests");
  }

  private static double median(List<Cost> costs, ToDoubleFunction<Cost> figure) {
    double[] sorted = costs.stream().mapToDouble(figure).sorted().toArray();
    return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
  }

  private static final class Node implements AutoCloseable {

    private final TemporaryCluster cluster = TemporaryCluster.start(Bench.launcher(), Bench.workDirectory(), 1,
        List.of());
    private final SpikeClient client = SpikeClient.open(cluster.settings());
    private final List<Cost> grants = new ArrayList<>();
    private final List<Cost> revocations = new ArrayList<>();

    Node() throws BenchException, InterruptedException {}

    void logIn(int people, int logins) throws Exception {
      JwtSigner provider = new JwtSigner();
      IssuerRole role = new IssuerRole(IssuerRole.DEFAULT, "/people/{email|lower|escape}", Map.of(), "batch", 0, 0, 0,
          "groups");
      client.call(AuthEndpoints.PUT_ISSUER,
          new PutIssuerRequest(Issuer.builder(ISSUER).issuer(JwtSigner.ISSUER).audiences(List.of(JwtSigner.AUDIENCE))
              .keys(provider.jwks()).subjectClaim("email").boundClaims(Map.of("email", List.of("*@example.org")))
              .roles(List.of(role)).build(), OptionalLong.empty()));
      List<Callable<Object>> tasks = IntStream.range(0, logins).map(i -> i % people)
          .<Callable<Object>>mapToObj(person -> () -> client.login(new LoginRequest("", ISSUER, "",
              provider.sign(JwtSigner.claims("account" + person).claim("iat", Instant.now().getEpochSecond())
                  .claim("email", address(person)).claim("groups", List.of(group(person)))))))
          .toList();
      try (ExecutorService threads = Executors.newFixedThreadPool(LOGIN_THREADS)) {
        for (Future<Object> login : threads.invokeAll(tasks))
          login.get();
      }
    }

    void runRound(List<String> subjects, boolean isMeasured) {
      // Each has its own path, because a repeated grant would write nothing.
      Cost grant = measure(subjects.size(), i -> client.call(PolicyEndpoints.GRANT_ACCESS,
          new GrantAccessRequest(subjects.get(i), PATH + i, AccessLevel.READER.wire())));
      // The two requests of 'spike access revoke'.
      Cost revocation = measure(subjects.size(), i -> {
        client.call(PolicyEndpoints.REVOKE_ACCESS, new RevokeAccessRequest(subjects.get(i), PATH + i));
        client.call(PolicyEndpoints.LIST_ACCESS, new ListAccessRequest(subjects.get(i), PATH + i));
      });
      if (isMeasured) {
        grants.add(grant);
        revocations.add(revocation);
      }
    }

    private Cost measure(int count, IntConsumer request) {
      Duration cpu = cpuTime();
      long start = System.nanoTime();
      IntStream.range(0, count).forEach(request);
      return new Cost((System.nanoTime() - start) / 1e6 / count, cpuTime().minus(cpu).toNanos() / 1e6 / count);
    }

    private Duration cpuTime() {
      return cluster.processes().map(ResourceUsage::cpuTime).reduce(Duration.ZERO, Duration::plus);
    }

    @Override
    public void close() throws BenchException {
      try (cluster) {
        client.close();
      }
    }
  }
}
