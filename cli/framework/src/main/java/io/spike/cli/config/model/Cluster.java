package io.spike.cli.config.model;

import io.spike.api.AsOf;
import io.spike.api.TenantDetails;
import io.spike.api.WhoAmIAnswer;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A cluster as one administrator sees it when a plan starts.
 *
 * @param tenants those that the caller administers, by name
 * @param closing the tenants that the configuration closes to operators
 */
public record Cluster(SpikeClient client, WhoAmIAnswer caller, SortedMap<String, TenantDetails> tenants,
    Set<String> closing, SecretSource secrets) {

  private static final String PILOT_PREFIX = "scope tenants/";

  /** Refuses other callers, because their listings silently omit what they may not see. */
  public static Cluster open(SpikeClient client, SecretSource secrets) throws CommandException {
    WhoAmIAnswer caller = client.whoAmI();
    if (!caller.isAdministrator())
      throw new CommandException(ExitCode.DENIED,
          "Only a superuser or the pilot of a whole tenant can read a complete configuration; see 'spike whoami'.");
    SortedMap<String, TenantDetails> tenants = new TreeMap<>();
    pilotTenant(caller).map(name -> List.of(client.tenants().get(name))).orElseGet(() -> client.tenants().list())
        .forEach(tenant -> tenants.put(tenant.name(), tenant));
    return new Cluster(client, caller, tenants, Set.of(), secrets);
  }

  private static Optional<String> pilotTenant(WhoAmIAnswer caller) {
    return caller.roles().stream().filter(role -> role.startsWith(PILOT_PREFIX))
        .map(role -> role.substring(PILOT_PREFIX.length())).findFirst();
  }

  public Cluster withClosing(Set<String> names) {
    return new Cluster(client, caller, tenants, names, secrets);
  }

  public Cluster withClient(SpikeClient other) {
    return new Cluster(other, caller, tenants, closing, secrets);
  }

  /** Reads objects as of an earlier moment. The caller and the tenants stay the current ones. */
  public Cluster withAsOf(AsOf moment) {
    return withClient(client.with(client.options().withAsOf(moment)));
  }

  public boolean isPilot() {
    return pilotTenant(caller).isPresent();
  }

  public boolean exists(String tenant) {
    return tenant.isEmpty() || tenants.containsKey(tenant);
  }

  /** Those that are not erased, and for a superuser the system tenant. */
  public List<String> tenantNames() {
    return Stream.concat(isPilot() ? Stream.empty() : Stream.of(""),
        tenants.values().stream().filter(tenant -> !tenant.state().equals("erased")).map(TenantDetails::name)).toList();
  }

  public void requireReadable(String name) throws CommandException {
    TenantDetails tenant = tenants.get(name);
    // The server would take a pilot's request for the system tenant as one for its own.
    if (tenant == null && isPilot())
      throw new CommandException(ExitCode.DENIED, "a pilot manages only its own tenant; write 'tenant: "
          + tenants.firstKey() + "' in its objects, and select them with --tenant.");
    if (tenant != null && tenant.state().equals("sealed"))
      throw new CommandException(ExitCode.NOT_READY, "it is sealed; unseal it, or select other tenants with --tenant.");
    if (tenant != null && tenant.state().equals("erased"))
      throw new CommandException(ExitCode.CONFLICT, "it is erased, and its name cannot be reused; leave it out.");
  }

  public void requireOpenToCaller(String name) throws CommandException {
    TenantDetails tenant = tenants.get(name);
    if (!isPilot() && (closing.contains(name) || (tenant != null && tenant.closedToOperator())))
      throw new CommandException(ExitCode.DENIED,
          "the tenant is closed to operators; run this as its pilot, or leave it out with --tenant or --kind.");
  }

  /** Runs a server's dry run, which validates the request before it misses a tenant that the plan has yet to create. */
  public void check(String tenant, Runnable dryRun) {
    try {
      dryRun.run();
    } catch (SpikeException e) {
      if (exists(tenant) || e.kind() != SpikeException.Kind.NOT_FOUND)
        throw e;
    }
  }
}
