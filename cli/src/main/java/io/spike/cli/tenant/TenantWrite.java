package io.spike.cli.tenant;

import io.spike.api.TenantRequest;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import java.util.List;

/**
 * The commands {@code spike tenant create} and {@code update}: set a tenant's limits and labels, or the limits of one
 * scope (a folder in the tenant, which the API calls a part).
 */
public final class TenantWrite extends ClusterVerb {

  private static final String TEMPLATE = "--template";
  private static final String SCOPE_FOLDER = "--part";

  private final boolean isCreate;

  private TenantWrite(boolean isCreate) {
    super(/* write= */ true);
    this.isCreate = isCreate;
  }

  public static TenantWrite create() {
    return new TenantWrite(true);
  }

  public static TenantWrite update() {
    return new TenantWrite(false);
  }

  @Override
  protected Command declareCommand() {
    Command command = isCreate
        ? Command.named("create", "<name>", "Create a tenant with its own keys, policies and limits.",
            "Its secrets are stored under tenants/NAME/. A name consists of lowercase letters, digits and "
                + "hyphens,\n" + "and can never be reused." + "\n\nExample:"
                + "\n  spike tenant create acme --template enterprise --limit secrets=500")
            .with(Flag.value("FILE|NAME", "take the class, limits and policies from a template: a file, or one of "
                + String.join(", ", TenantTemplate.BUILT_IN) + "; other flags override it", TEMPLATE))
        : Command.named("update", "<name>", "Update a tenant's limits, class and labels.",
            "Settings that you do not specify are unchanged. With --part, sets the limits of a scope (a folder of the",
            "tenant). They apply in addition to the tenant's, and the scope's own administrator cannot change them."
                + "\n\nExample:"
                + "\n  spike tenant update acme --part team-a --limit secrets=10")
            .with(
                Flag.value("FOLDER", "update the limits of this scope (a folder in the tenant), such as team-a",
                    SCOPE_FOLDER));
    return Format.addTo(TenantArguments.addTo(command));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = TenantArguments.name(parsed);
    TenantRequest flags = TenantArguments.request(name, parsed);
    Format format = Format.of(parsed);
    if (parsed.has(SCOPE_FOLDER)) {
      return updateScope(name, parsed.value(SCOPE_FOLDER, ""), flags, format, console);
    }
    TenantRequest request = parsed.has(TEMPLATE)
        ? TenantTemplate.read(console.directory(), parsed.value(TEMPLATE, ""), name).overriddenBy(flags)
        : flags;
    return client -> {
      TenantPrinter.print(console.out(), format,
          isCreate ? client.tenants().create(request) : client.tenants().update(request));
      return ExitCode.OK;
    };
  }

  private static Call updateScope(String tenant, String scope, TenantRequest flags, Format format, Console console)
      throws CommandException {
    TenantRequest limits = new TenantRequest(tenant, null, null, flags.limits(), null, "", List.of());
    if (flags.limits().isEmpty() || !flags.equals(limits))
      throw CommandException
          .usage(SCOPE_FOLDER + " requires at least one --limit and cannot be used with other tenant settings.");
    return client -> {
      ScopeUsagePrinter.print(console.out(), format,
          List.of(client.tenants().limitPart(tenant, scope, flags.limits())));
      return ExitCode.OK;
    };
  }
}
