package io.spike.cli.tenant;

import io.spike.api.TenantDetails;
import io.spike.api.TenantPartsAnswer.Part;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import java.util.List;
import java.util.Set;

/**
 * The commands {@code spike tenant list}, {@code get} and {@code usage}: print tenants with their usage and limits. A
 * scope, which the API calls a part, is a folder with its own limits.
 */
public final class TenantGet extends ClusterVerb {

  private static final String SCOPES_ONLY = "--parts";
  /** States in which a tenant's keys, and so its scope names, are available. */
  private static final Set<String> STATES_WITH_KEYS = Set.of("active", "suspended");

  private final String subcommand;

  private TenantGet(String subcommand) {
    super(/* write= */ false);
    this.subcommand = subcommand;
  }

  public static TenantGet list() {
    return new TenantGet("list");
  }

  public static TenantGet get() {
    return new TenantGet("get");
  }

  public static TenantGet usage() {
    return new TenantGet("usage");
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(switch (subcommand) {
      case "list" -> Command.named(subcommand, "", "List tenants.");
      case "get" -> Command.named(subcommand, "<name>", "Show a tenant's state, labels, limits and usage.");
      default -> Command.named(subcommand, "[<name>]", "Show usage and limits for one tenant or all tenants.",
          "Byte counts are stored sizes, including encryption overhead.")
          .with(
              Flag.toggle(
                  "show only the tenant's folders that have their own limits; a folder's administrator can also use this",
                  SCOPES_ONLY));
    });
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> names = switch (subcommand) {
      case "list" -> parsed.arguments(0, 0);
      case "get" -> parsed.arguments(1, 1);
      default -> parsed.arguments(0, 1);
    };
    Format format = Format.of(parsed);
    boolean showScopes = subcommand.equals("usage") && parsed.has(SCOPES_ONLY);
    if (showScopes && names.isEmpty())
      throw CommandException.usage(SCOPES_ONLY + " requires a tenant name.");
    return client -> {
      if (showScopes) {
        ScopeUsagePrinter.print(console.out(), format, client.tenants().parts(names.getFirst()));
      } else if (names.isEmpty()) {
        print(console, format, client.tenants().list());
      } else {
        TenantDetails tenant = client.tenants().get(names.getFirst());
        if (subcommand.equals("usage") && format == Format.HUMAN) {
          TenantPrinter.printUsage(console.out(), List.of(tenant), false);
          List<Part> scopesWithLimits = STATES_WITH_KEYS.contains(tenant.state())
              ? client.tenants().parts(tenant.name())
              : List.of();
          if (!scopesWithLimits.isEmpty()) {
            console.out().println();
            ScopeUsagePrinter.print(console.out(), format, scopesWithLimits);
          }
        } else {
          TenantPrinter.print(console.out(), format, tenant);
        }
      }
      return ExitCode.OK;
    };
  }

  private void print(Console console, Format format, List<TenantDetails> tenants) {
    if (subcommand.equals("usage") && format == Format.HUMAN) {
      TenantPrinter.printUsage(console.out(), tenants, true);
    } else {
      TenantPrinter.print(console.out(), format, tenants);
    }
  }
}
