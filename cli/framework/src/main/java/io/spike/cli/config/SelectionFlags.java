package io.spike.cli.config;

import io.spike.api.secret.Validation;
import io.spike.cli.config.kind.Kinds;
import io.spike.cli.config.model.ObjectKind;
import io.spike.cli.config.plan.Selection;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The flags that select tenants and kinds. */
final class SelectionFlags {

  static final String TENANT = "--tenant";
  static final String SYSTEM = "--system";
  private static final String KIND = "--kind";

  private SelectionFlags() {}

  static Command addTo(Command command) {
    return command.with(Flag.value("NAME", "select this tenant; repeatable", TENANT).repeatable())
        .with(Flag.toggle("select the objects that belong to no tenant", SYSTEM))
        .with(Flag.value("KIND", "select only this kind of object, such as Policy; repeatable", KIND).repeatable());
  }

  static Selection read(ParsedArguments parsed) throws CommandException {
    Set<String> tenants = new HashSet<>(parsed.values(TENANT));
    for (String tenant : tenants) {
      if (!Validation.isTenantName(tenant))
        throw CommandException.usage(TENANT + ": " + Validation.tenantName(tenant) + ".");
    }
    if (parsed.has(SYSTEM))
      tenants.add("");
    List<ObjectKind> kinds = new ArrayList<>();
    for (String name : parsed.values(KIND)) {
      kinds.add(
          Kinds.find(name).orElseThrow(() -> CommandException.usage(KIND + " must be one of: " + Kinds.names() + ".")));
    }
    if (kinds.contains(Kinds.GRANT) && !kinds.contains(Kinds.POLICY))
      throw CommandException.usage("grants are policies, and cannot be selected alone; --kind Policy selects both.");
    return new Selection(tenants, Set.copyOf(kinds));
  }
}
