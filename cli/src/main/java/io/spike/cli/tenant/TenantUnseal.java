package io.spike.cli.tenant;

import io.spike.api.RestoreAnswer;
import io.spike.api.RestoreRequest;
import io.spike.api.TenantDetails;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.io.ShardReader;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.Tenants;
import java.util.Optional;

/**
 * The {@code spike tenant unseal} command: unseals one tenant, submitting key shards if the tenant holds its own key.
 */
public final class TenantUnseal extends ClusterVerb {

  public TenantUnseal() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("unseal", "<name>", "Unseal a sealed tenant on all nodes.",
        "For a tenant-held key ('spike tenant hold-key'), prompts for shards without echoing them, or reads one",
        "per line from standard input. Key holders can each run this command until the threshold is reached.");
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = TenantArguments.name(parsed);
    return client -> {
      Tenants tenants = client.tenants();
      TenantDetails tenant = tenants.get(name);
      if (tenant.threshold() == 0 || !tenant.state().equals("sealed")) {
        String state = tenant.threshold() == 0 ? tenants.unseal(name).state() : tenant.state();
        console.out().println("Tenant " + name + " is " + state + ".");
        return ExitCode.OK;
      }
      Optional<RestoreAnswer> lastResponse = console.isStdinTerminal()
          ? submitFromPrompts(console, tenants, name)
          : submitFromStdin(console, tenants, name);
      if (lastResponse.isPresent() && lastResponse.get().restored()) {
        console.out().println("Tenant " + name + " is " + tenants.get(name).state() + ".");
      } else {
        console.out().println("Tenant " + name + " is sealed. Shards still needed: "
            + lastResponse.map(RestoreAnswer::remaining).orElse(tenant.threshold()) + ".");
      }
      return ExitCode.OK;
    };
  }

  /** Prompts for shards until enough are entered or the user has no more. */
  private static Optional<RestoreAnswer> submitFromPrompts(Console console, Tenants tenants, String name)
      throws CommandException {
    RestoreAnswer lastResponse = submitShard(console, tenants, name,
        ShardReader.readOne(console, "Shard of tenant " + name + ": "));
    while (!lastResponse.restored()) {
      Optional<RestoreRequest> next = ShardReader.promptOptional(console,
          "Next shard (" + lastResponse.remaining()
              + " still needed; press Enter to leave the rest to other key holders): ");
      if (next.isEmpty())
        break;
      lastResponse = submitShard(console, tenants, name, next.get());
    }
    return Optional.of(lastResponse);
  }

  private static Optional<RestoreAnswer> submitFromStdin(Console console, Tenants tenants, String name)
      throws CommandException {
    RestoreAnswer lastResponse = null;
    for (RestoreRequest shard : ShardReader.readAll(console)) {
      if (lastResponse != null && lastResponse.restored()) {
        shard.close();
      } else {
        lastResponse = submitShard(console, tenants, name, shard);
      }
    }
    return Optional.ofNullable(lastResponse);
  }

  private static RestoreAnswer submitShard(Console console, Tenants tenants, String name, RestoreRequest shard) {
    try (shard) {
      RestoreAnswer response = tenants.giveShard(name, shard);
      String notice = response.note();
      if (notice != null)
        console.notice(notice);
      return response;
    }
  }
}
