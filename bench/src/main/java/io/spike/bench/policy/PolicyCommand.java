package io.spike.bench.policy;

import io.spike.bench.command.BenchSubcommand;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.store.policy.Permission;
import io.spike.store.policy.ActivePolicies;
import io.spike.store.policy.PolicySet;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;

/**
 * {@code spike bench policy}: the cost of an authorization decision, in this process on one thread. A hot decision is
 * cached; a cold one is not.
 */
public final class PolicyCommand extends BenchSubcommand {

  private static final int MAX_POLICIES = 1_000_000;
  private static final int SYSTEM_TENANT = 0;

  private List<Integer> policyCounts = List.of();
  private int decisions;

  @Override
  public Command command() {
    return Command.named("policy", "", "Measure the cost of an authorization decision with many policies.")
        .with(Flag.value("N", "comma-separated numbers of policies", "--policies").commaSeparated()
            .withDefault("10,1000,10000"))
        .with(Flag.value("N", "number of decisions of each kind, cold and cached", "--decisions").withDefault(20000));
  }

  @Override
  public void readFlags(ParsedArguments given) throws CommandException {
    policyCounts = given.numbers("--policies");
    decisions = given.number("--decisions");
  }

  @Override
  public int call() {
    if (decisions < 1 || decisions > MAX_POLICIES) {
      throw new IllegalArgumentException("--decisions must be 1 to " + MAX_POLICIES + ", not " + decisions);
    }
    PrintWriter out = out();
    print(out, "%-11s %9s %12s %12s %12s %12s %14s%n", "patterns", "policies", "compile", "index", "cold",
        "hot", "heap/policy");
    for (PolicyShape shape : PolicyShape.values()) {
      for (int size : policyCounts) {
        if (size < 1 || size > MAX_POLICIES) {
          throw new IllegalArgumentException("--policies must be 1 to " + MAX_POLICIES + ", not " + size);
        }
        measure(shape, size, out);
      }
    }
    out.flush();
    return 0;
  }

  private void measure(PolicyShape shape, int size, PrintWriter out) {
    timeUncachedDecisions(shape, size, new Random(1), shape.policySet(size));
    long before = usedHeapBytes();
    long begin = System.nanoTime();
    PolicySet set = shape.policySet(size);
    long compiledAt = System.nanoTime();
    // The first decision builds the index.
    set.findAllowingPolicy("nobody", "nowhere", Permission.READ);
    long indexedAt = System.nanoTime();
    long heap = usedHeapBytes() - before;
    long[] cold = timeUncachedDecisions(shape, size, new Random(2), set);
    long[] hot = timeCachedDecisions(shape, size, set);
    print(out, "%-11s %9d %9.1f ms %9.1f ms %9.1f us %9.2f us %12d B%n", shape.name().toLowerCase(Locale.ROOT), size,
        (compiledAt - begin) / 1e6, (indexedAt - compiledAt) / 1e6, median(cold) / 1e3, median(hot) / 1e3,
        Math.max(0, heap / size));
    print(out, "%-11s %9s %12s %12s %9.1f us %9.2f us   99th percentile%n", "", "", "", "", p99(cold) / 1e3,
        p99(hot) / 1e3);
  }

  /** Half are allowed; each uses a distinct path. */
  private long[] timeUncachedDecisions(PolicyShape shape, int size, Random random, PolicySet set) {
    ActivePolicies policies = new ActivePolicies();
    policies.set(SYSTEM_TENANT, set);
    long[] nanos = new long[decisions];
    for (int i = 0; i < decisions; i++) {
      String caller = PolicyShape.caller(random, size, i % 2 == 0);
      String path = PolicyShape.path(caller, random);
      long begin = System.nanoTime();
      boolean allowed = policies.findAllowingPolicy(caller, path, SYSTEM_TENANT, Permission.READ).isPresent();
      nanos[i] = System.nanoTime() - begin;
      check(shape, allowed, i % 2 == 0);
    }
    return nanos;
  }

  private long[] timeCachedDecisions(PolicyShape shape, int size, PolicySet set) {
    ActivePolicies policies = new ActivePolicies();
    policies.set(SYSTEM_TENANT, set);
    Random random = new Random(3);
    String caller = PolicyShape.caller(random, size, true);
    String path = PolicyShape.path(caller, random);
    policies.findAllowingPolicy(caller, path, SYSTEM_TENANT, Permission.READ);
    long[] nanos = new long[decisions];
    for (int i = 0; i < decisions; i++) {
      long begin = System.nanoTime();
      boolean allowed = policies.findAllowingPolicy(caller, path, SYSTEM_TENANT, Permission.READ).isPresent();
      nanos[i] = System.nanoTime() - begin;
      check(shape, allowed, true);
    }
    return nanos;
  }

  private static void check(PolicyShape shape, boolean allowed, boolean expected) {
    if (allowed != expected) {
      throw new IllegalStateException("a decision on " + shape + " patterns is wrong");
    }
  }

  private static long median(long[] nanos) {
    return percentile(nanos, 0.5);
  }

  private static long p99(long[] nanos) {
    return percentile(nanos, 0.99);
  }

  private static long percentile(long[] nanos, double quantile) {
    long[] sorted = nanos.clone();
    Arrays.sort(sorted);
    return sorted[(int) ((sorted.length - 1) * quantile)];
  }

  private static long usedHeapBytes() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private static void print(PrintWriter out, String format, Object... arguments) {
    out.print(String.format(Locale.ROOT, format, arguments));
  }
}
