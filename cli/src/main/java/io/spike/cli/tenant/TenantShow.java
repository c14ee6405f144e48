package io.spike.cli.tenant;

import io.spike.api.TenantDetails;
import io.spike.api.TenantPartsAnswer.Part;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import io.spike.cli.output.Format;
import java.util.List;
import java.util.Set;

/**
 * The commands {@code spike tenant list}, {@code show} and {@code usage}: print tenants with their usage and limits. A
 * scope, which the API calls a part, is a folder with its own limits.
 */
public final class TenantShow extends ClusterVerb {

  private static final String PARTS = "--parts";
  /** States in which a tenant's keys, and so its scope names, are available. */
  private static final Set<String> WITH_KEYS = Set.of("active", "suspended");

  private final String name;

  private TenantShow(String name) {
    super(/* write= */ false);
    this.name = name;
  }

  public static TenantShow list() {
    return new TenantShow("list");
  }

  public static TenantShow show() {
    return new TenantShow("show");
  }

  public static TenantShow usage() {
    return new TenantShow("usage");
  }

  @Override
  protected Command declare() {
    return Format.addTo(switch (name) {
      case "list" -> Command.named(name, "", "List tenants.");
      case "show" -> Command.named(name, "<name>", "Show a tenant's state, labels, limits and usage.");
      default -> Command.named(name, "[<name>]", "Show usage and limits for one tenant or all tenants.",
          "Byte counts are stored sizes, including encryption overhead.")
          .with(
              Flag.toggle(
                  "show only the tenant's folders that have their own limits; a folder's administrator can also use this",
                  PARTS));
    });
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    List<String> names = switch (name) {
      case "list" -> parsed.arguments(0, 0);
      case "show" -> parsed.arguments(1, 1);
      default -> parsed.arguments(0, 1);
    };
    Format format = Format.of(parsed);
    boolean showScopes = name.equals("usage") && parsed.has(PARTS);
    if (showScopes && names.isEmpty())
      throw CommandException.usage(PARTS + " requires a tenant name.");
    return client -> {
      if (showScopes) {
        ScopeText.print(console.out(), format, client.tenants().parts(names.getFirst()));
      } else if (names.isEmpty()) {
        print(console, format, client.tenants().list());
      } else {
        TenantDetails tenant = client.tenants().get(names.getFirst());
        if (name.equals("usage") && format == Format.HUMAN) {
          TenantText.usage(console.out(), List.of(tenant), false);
          List<Part> limited = WITH_KEYS.contains(tenant.state()) ? client.tenants().parts(tenant.name()) : List.of();
          if (!limited.isEmpty()) {
            console.out().println();
            ScopeText.print(console.out(), format, limited);
          }
        } else {
          TenantText.print(console.out(), format, tenant);
        }
      }
      return ExitCode.OK;
    };
  }

  private void print(Console console, Format format, List<TenantDetails> tenants) {
    if (name.equals("usage") && format == Format.HUMAN) {
      TenantText.usage(console.out(), tenants, true);
    } else {
      TenantText.print(console.out(), format, tenants);
    }
  }
}
