package io.spike.cli.config.plan;

import io.spike.cli.command.BatchedTasks;
import io.spike.cli.command.Console;
import io.spike.cli.config.kind.GrantKind;
import io.spike.cli.config.kind.Kinds;
import io.spike.cli.config.model.Cluster;
import io.spike.cli.config.model.ConfigObject;
import io.spike.cli.config.model.Configuration;
import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.config.model.ObjectKind;
import io.spike.cli.config.model.Step;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.config.model.Values;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares a configuration with a cluster. Lists each kind at most once per tenant, and writes nothing. */
public final class Planner {

  private final Cluster cluster;
  private final Set<ObjectKind> prunedKinds;
  private final List<Values> prunedSystemIssuers;
  private final List<Step> writes = new ArrayList<>();
  private final List<Step> removals = new ArrayList<>();
  private final List<String> kept = new ArrayList<>();
  private final List<String> notices = new ArrayList<>();
  private final Problems problems = new Problems();

  private Planner(Cluster cluster, Set<ObjectKind> prunedKinds, List<Values> prunedSystemIssuers) {
    this.cluster = cluster;
    this.prunedKinds = prunedKinds;
    this.prunedSystemIssuers = prunedSystemIssuers;
  }

  /** @param prune whether to remove the selected objects that the configuration omits */
  public static Plan plan(Cluster cluster, Configuration desired, Selection selection, boolean prune, Console console)
      throws CommandException {
    if (prune)
      requireMentioned(desired, selection);
    List<ConfigObject> selected = desired.objects().stream().filter(selection::includes).toList();
    if (selected.isEmpty() && !prune)
      throw CommandException.usage("no object is in the selected tenants and kinds; select others.");
    Set<String> closing = selected.stream().filter(object -> object.values().isTrue("closedToOperator"))
        .map(ConfigObject::tenant).collect(Collectors.toSet());
    Planner planner = new Planner(cluster.withClosing(closing), prune ? selection.kindsIn(cluster) : Set.of(),
        List.of());
    int skipped = desired.objects().size() - selected.size();
    if (skipped > 0)
      planner.notices.add("objects outside the selection, which were not compared: " + skipped);
    Map<String, List<ConfigObject>> byTenant = new TreeMap<>(
        selected.stream().collect(Collectors.groupingBy(ConfigObject::tenant)));
    if (prune || !selection.tenants().isEmpty())
      selection.tenantsIn(cluster).forEach(tenant -> byTenant.putIfAbsent(tenant, List.of()));
    List<ConfigObject> issuers = selected.stream().filter(object -> object.kind().equals(Kinds.ISSUER)).toList();
    // The system tenant goes first, because grants in other tenants depend on which of its issuers are pruned.
    List<ConfigObject> system = byTenant.remove("");
    if (system != null)
      planner.problems.attempt(Problems.describe(""), () -> planner.planTenant("", system, issuers));
    List<Values> prunedIssuers = planner.removals.stream().map(Step::change)
        .filter(change -> change.object().kind().equals(Kinds.ISSUER)).map(ObjectChange::before).toList();
    BatchedTasks.ofTenants(cluster.client(), console, "planning").map(List.copyOf(byTenant.entrySet()),
        (client, tenant) -> {
          Planner one = new Planner(planner.cluster.withClient(client), planner.prunedKinds, prunedIssuers);
          one.problems.attempt(Problems.describe(tenant.getKey()),
              () -> one.planTenant(tenant.getKey(), tenant.getValue(), issuers));
          return one;
        }, planner::addAll);
    return planner.finish();
  }

  private void addAll(Planner other) {
    writes.addAll(other.writes);
    removals.addAll(other.removals);
    kept.addAll(other.kept);
    notices.addAll(other.notices);
    problems.addAll(other.problems);
  }

  /** The wrong files or the wrong name would otherwise empty a tenant. */
  private static void requireMentioned(Configuration desired, Selection selection) throws CommandException {
    for (String tenant : new TreeSet<>(selection.tenants())) {
      if (desired.objects().stream().noneMatch(object -> object.tenant().equals(tenant)))
        throw CommandException.usage("the files have no object of " + Problems.describe(tenant)
            + ", so --prune would remove all of them; if you mean that, add "
            + (tenant.isEmpty() ? "its 'kind: NonSecretKeys'." : "its 'kind: Tenant'."));
    }
  }

  /** Writes come before removals, so that renaming an object does not interrupt access. */
  private Plan finish() {
    writes.sort(Comparator.comparingInt(step -> Kinds.ALL.indexOf(step.change().object().kind())));
    List<Step> steps = Stream.concat(writes.stream(), removals.stream())
        .sorted(Comparator.comparing(step -> step.has(Step.Impact.LOGOUT))).toList();
    for (ObjectKind kind : Kinds.ALL) {
      problems.attempt(kind.name(),
          () -> kind.checkOrder(steps.stream().filter(step -> step.change().object().kind().equals(kind)).toList()));
    }
    return new Plan(steps, kept, notices, problems);
  }

  private void planTenant(String tenant, List<ConfigObject> objects, List<ConfigObject> issuers)
      throws CommandException {
    cluster.requireReadable(tenant);
    if (!cluster.exists(tenant) && objects.stream().noneMatch(object -> object.kind().equals(Kinds.TENANT)))
      throw new CommandException(ExitCode.NOT_FOUND, "it does not exist; correct the name"
          + (objects.isEmpty() ? "" : " in " + objects.getFirst().location()) + ", or define it with 'kind: Tenant'.");
    List<ConfigObject> finalIssuers = objects.stream().anyMatch(object -> object.kind().equals(Kinds.GRANT))
        ? withPrunedIssuers(tenant, issuers)
        : issuers;
    Configuration resolved = new Configuration();
    for (ConfigObject object : objects) {
      problems.attempt(object.location() + ": " + object.title(),
          () -> resolved.add(
              object.kind().equals(Kinds.GRANT)
                  ? GrantKind.toPolicy(cluster, object, finalIssuers, notices::add)
                  : object));
    }
    for (ObjectKind kind : Kinds.ALL) {
      List<ConfigObject> ofKind = resolved.objects().stream().filter(object -> object.kind().equals(kind)).toList();
      // A pilot's files have the tenant's objects, but need not define the tenant.
      boolean isImplied = kind.equals(Kinds.TENANT) && !objects.isEmpty();
      if (!ofKind.isEmpty() || (prunedKinds.contains(kind) && !isImplied))
        problems.attempt(kind.name() + " in " + Problems.describe(tenant), () -> planKind(kind, tenant, ofKind));
    }
  }

  /** Adds, without their roles, the issuers that this plan removes from a tenant or has removed from the system tenant. */
  private List<ConfigObject> withPrunedIssuers(String tenant, List<ConfigObject> desired) throws CommandException {
    List<Values> pruned = new ArrayList<>(prunedSystemIssuers);
    if (prunedKinds.contains(Kinds.ISSUER) && cluster.exists(tenant))
      Kinds.ISSUER.read(cluster, tenant).stream().filter(stored -> stored.keepReason().isEmpty())
          .forEach(stored -> pruned.add(stored.values()));
    // The server uses the last definition of each name.
    return Stream
        .concat(pruned.stream().map(values -> new ConfigObject(Kinds.ISSUER, values.without("roles"), "the cluster")),
            desired.stream())
        .toList();
  }

  private void planKind(ObjectKind kind, String tenant, List<ConfigObject> objects) throws CommandException {
    Map<String, StoredObject> unmatched = new TreeMap<>();
    if (cluster.exists(tenant))
      kind.read(cluster, tenant).forEach(stored -> unmatched.put(stored.values().text("name"), stored));
    for (ConfigObject object : objects) {
      problems.attempt(object.location() + ": " + object.title(),
          () -> planWrite(object, unmatched.remove(object.name())));
    }
    if (prunedKinds.contains(kind)) {
      for (StoredObject stored : unmatched.values()) {
        planRemoval(kind, stored);
      }
    }
  }

  private void planWrite(ConfigObject object, @Nullable StoredObject stored) throws CommandException {
    ObjectKind kind = object.kind();
    Values before = stored == null ? Values.NONE : kind.normalize(stored.values());
    Values after = kind.normalize(kind.complete(object.values(), before));
    kind.comparisonWarning(object.values()).ifPresent(warning -> notices.add(object.title() + ": " + warning));
    Optional<ObjectChange> change = ObjectChange.between(object, stored == null ? null : stored.withValues(before),
        after);
    if (change.isPresent())
      writes.add(kind.prepareWrite(cluster, change.get()));
  }

  private void planRemoval(ObjectKind kind, StoredObject stored) throws CommandException {
    ObjectChange removal = ObjectChange.removal(kind, stored.withValues(kind.normalize(stored.values())));
    if (stored.keepReason().isEmpty())
      removals.add(kind.prepareRemoval(cluster, removal));
    else if (!kind.isImplicit(removal.before()))
      kept.add(removal.object().title() + ": " + stored.keepReason());
  }
}
