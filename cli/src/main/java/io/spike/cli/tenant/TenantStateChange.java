package io.spike.cli.tenant;

import io.spike.api.TenantDetails;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.Tenants;
import java.util.function.BiFunction;

/**
 * The commands {@code spike tenant suspend}, {@code resume}, {@code close}, {@code open} and {@code return-key}. Each
 * makes one call that changes a tenant, and prints the tenant's new state.
 */
public final class TenantStateChange extends ClusterVerb {

  private final Command command;
  private final BiFunction<Tenants, String, TenantDetails> action;

  private TenantStateChange(BiFunction<Tenants, String, TenantDetails> action, String name, String... description) {
    super(/* write= */ true);
    this.action = action;
    this.command = Command.named(name, "<name>", description);
  }

  public static TenantStateChange suspend() {
    return new TenantStateChange(Tenants::suspend, "suspend",
        "Reject a tenant's reads and writes until 'spike tenant resume'.",
        "No data is changed. In-flight requests are also rejected, unless they were already committed.");
  }

  public static TenantStateChange resume() {
    return new TenantStateChange(Tenants::resume, "resume", "Resume a suspended tenant.");
  }

  public static TenantStateChange close() {
    return new TenantStateChange(Tenants::close, "close", "Block superusers from accessing a tenant's secret values.",
        "They still see names, versions and counts; 'spike tenant break-glass' gives temporary, "
            + "audited access.",
        "Cluster-wide policies no longer apply to the tenant. Only the tenant's administrator can reopen it.");
  }

  public static TenantStateChange open() {
    return new TenantStateChange(Tenants::open, "open",
        "Allow superusers to access a tenant's values again. Requires the tenant's administrator (pilot) role.");
  }

  public static TenantStateChange returnKey() {
    return new TenantStateChange(Tenants::returnKey, "return-key",
        "Switch from a tenant-held key back to the cluster's key. Requires the tenant's administrator (pilot) role.",
        "Reverses 'spike tenant hold-key'. The key holders' shards stop working.");
  }

  @Override
  protected Command declareCommand() {
    return command;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = TenantArguments.name(parsed);
    return client -> {
      TenantDetails tenant = action.apply(client.tenants(), name);
      console.out().println("Tenant " + name + " is " + tenant.state() + ".");
      if (tenant.closedToOperator())
        console.out().println("Its values are closed to superusers.");
      return ExitCode.OK;
    };
  }
}
