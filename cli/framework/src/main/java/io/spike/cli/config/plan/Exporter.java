package io.spike.cli.config.plan;

import io.spike.cli.command.BatchedTasks;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.config.kind.GrantKind;
import io.spike.cli.config.kind.Kinds;
import io.spike.cli.config.kind.PolicyKind;
import io.spike.cli.config.model.Cluster;
import io.spike.cli.config.model.ConfigObject;
import io.spike.cli.config.model.Configuration;
import io.spike.cli.config.model.ObjectKind;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reads a cluster's configuration. */
public final class Exporter {

  private record TenantExport(Configuration configuration, Problems problems, List<String> warnings) {}

  private Exporter() {}

  /** Throws unless the whole selection can be read. */
  public static Configuration export(Cluster cluster, Selection selection, Console console) throws CommandException {
    List<TenantExport> tenants = new ArrayList<>();
    BatchedTasks.ofTenants(cluster.client(), console, "exporting").map(List.copyOf(selection.tenantsIn(cluster)),
        (client, tenant) -> exportTenant(cluster.withClient(client), selection, tenant), tenants::add);
    Consumer<String> warnings = console::notice;
    Configuration configuration = new Configuration();
    Problems problems = new Problems();
    for (TenantExport tenant : tenants) {
      tenant.warnings.forEach(warnings);
      problems.addAll(tenant.problems);
      for (ConfigObject object : tenant.configuration.objects()) {
        configuration.add(object);
      }
    }
    problems.requireNone("Nothing was exported: a part of the configuration cannot be read.");
    if (cluster.isPilot() && selection.kinds().isEmpty())
      warnings.accept("audit retention and recording are not exported, because only a superuser manages them");
    if (selection.kinds().isEmpty())
      warnings.accept("defaults that were set with 'vault write secret/config' are not exported");
    if (selection.kindsIn(cluster).contains(Kinds.POLICY) && !selection.tenantsIn(cluster).contains(""))
      warnOfSystemPolicies(cluster, selection, warnings);
    try (Progress _ = Progress.start(console, "finding grants")) {
      return GrantKind.fromPolicies(cluster, configuration);
    } catch (SpikeException e) {
      warnings.accept("grants are exported as the policies that store them: " + e.getMessage());
      return configuration;
    }
  }

  private static TenantExport exportTenant(Cluster cluster, Selection selection, String tenant) {
    TenantExport export = new TenantExport(new Configuration(), new Problems(), new ArrayList<>());
    Consumer<String> warnings = export.warnings::add;
    if (!export.problems.attempt(Problems.describe(tenant), () -> requireTenant(cluster, tenant)))
      return export;
    for (ObjectKind kind : Kinds.ALL) {
      if (selection.kindsIn(cluster).contains(kind))
        export.problems.attempt(kind.name() + " in " + Problems.describe(tenant),
            () -> add(kind, read(cluster, kind, tenant, warnings), export.configuration, warnings));
    }
    return export;
  }

  private static List<StoredObject> read(Cluster cluster, ObjectKind kind, String tenant, Consumer<String> warnings)
      throws CommandException {
    List<StoredObject> objects = kind.read(cluster, tenant);
    try {
      return kind.equals(Kinds.POLICY) ? PolicyKind.respell(cluster, tenant, objects) : objects;
    } catch (SpikeException e) {
      // A node that is not upgraded yet does not know the request.
      if (e.kind() != SpikeException.Kind.INVALID)
        throw e;
      warnings.accept("the policies of " + Problems.describe(tenant) + " are exported as stored: " + e.getMessage());
      return objects;
    }
  }

  /** A Vault import of 0.3.0 or earlier wrote a tenant's access as system policies. */
  private static void warnOfSystemPolicies(Cluster cluster, Selection selection, Consumer<String> warnings)
      throws CommandException {
    if (cluster.isPilot()) {
      warnings.accept(
          "system policies that grant access to this tenant are not exported, because only a superuser sees them");
      return;
    }
    long count = Kinds.POLICY.read(cluster, "").stream().map(policy -> policy.values().text("pathPattern"))
        .filter(paths -> selection.tenants().stream().anyMatch(tenant -> paths.contains("tenants/" + tenant + "/")))
        .count();
    if (count > 0)
      warnings.accept("system policies that name the selected tenants, and are exported only with --system: " + count);
  }

  private static void requireTenant(Cluster cluster, String tenant) throws CommandException {
    cluster.requireReadable(tenant);
    if (!cluster.exists(tenant))
      throw new CommandException(ExitCode.NOT_FOUND, "it does not exist; see 'spike tenant list'.");
  }

  private static void add(ObjectKind kind, List<StoredObject> objects, Configuration configuration,
      Consumer<String> warnings) throws CommandException {
    for (StoredObject stored : objects) {
      ConfigObject object = new ConfigObject(kind, kind.normalize(stored.values()), "the cluster");
      if (!kind.isImplicit(object.values()))
        configuration.add(object);
      if (!stored.exportWarning().isEmpty())
        warnings.accept(object.title() + ": " + stored.exportWarning());
    }
  }
}
