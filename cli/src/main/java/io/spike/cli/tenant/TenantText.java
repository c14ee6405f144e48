package io.spike.cli.tenant;

import io.spike.api.TenantDetails;
import io.spike.api.TenantLimit;
import io.spike.api.wire.GoTime;
import io.spike.api.wire.JsonText;
import io.spike.api.wire.TenantCodecs;
import io.spike.cli.Format;
import io.spike.cli.Table;
import io.spike.cli.YamlText;
import java.io.PrintStream;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The forms in which tenants are printed. */
final class TenantText {

  private static final int INDENT = 2;

  private TenantText() {}

  /** All that is known about one. */
  static void print(PrintStream out, Format format, TenantDetails tenant) {
    switch (format) {
      case HUMAN -> {
        out.print("Name:    " + tenant.name() + "\nState:   " + tenant.state() + "\nCreated: "
            + GoTime.format(tenant.createdAt().truncatedTo(ChronoUnit.SECONDS)) + "\n");
        if (!tenant.tenantClass().isEmpty())
          out.println("Class:   " + tenant.tenantClass());
        if (!tenant.labels().isEmpty())
          out.println("Labels:  " + tenant.labels().entrySet().stream().map(Object::toString)
              .collect(Collectors.joining(", ")));
        if (tenant.closedToOperator())
          out.print("Closed:  superusers get no values without a grant\n");
        if (tenant.threshold() > 0)
          out.print("Key:     of its holders, " + tenant.threshold() + " of " + tenant.shards() + " shards\n");
        out.print("\n");
        usage(out, List.of(tenant), false);
      }
      case JSON -> json(out, TenantCodecs.details(tenant));
      case YAML -> yaml(out, tenant, "");
    }
  }

  /** All of them, a line each. */
  static void print(PrintStream out, Format format, List<TenantDetails> tenants) {
    switch (format) {
      case HUMAN -> {
        Table table = new Table("TENANT", "STATE", "CLASS", "SECRETS", "CREATED");
        tenants.forEach(tenant -> table.row(tenant.name(), tenant.state(), tenant.tenantClass(),
            number(tenant.use(), TenantLimit.SECRETS),
            GoTime.format(tenant.createdAt().truncatedTo(ChronoUnit.SECONDS))));
        table.print(out);
      }
      case JSON -> json(out, TenantCodecs.details(tenants));
      case YAML -> {
        out.print(tenants.isEmpty() ? "[]\n" : "");
        tenants.forEach(tenant -> yaml(out, tenant, "  "));
      }
    }
  }

  /** Use against limits, of one or of all. */
  static void usage(PrintStream out, List<TenantDetails> tenants, boolean named) {
    Table table = named ? new Table("TENANT", "WHAT", "USE", "LIMIT") : new Table("WHAT", "USE", "LIMIT");
    for (TenantDetails tenant : tenants) {
      for (TenantLimit limit : TenantLimit.values()) {
        String use = number(tenant.use(), limit);
        String most = number(tenant.limits(), limit);
        if (named && !use.isEmpty()) {
          table.row(tenant.name(), limit.wire(), use, most);
        } else if (!named && !(use + most).isEmpty()) {
          table.row(limit.wire(), use, most);
        }
      }
    }
    table.print(out);
  }

  private static String number(Map<String, Long> numbers, TenantLimit limit) {
    Long number = numbers.get(limit.wire());
    return number == null ? "" : number.toString();
  }

  private static void json(PrintStream out, byte[] compact) {
    byte[] json = JsonText.indented(compact, INDENT);
    out.write(json, 0, json.length);
    out.write('\n');
  }

  /** @param indent of an element of a list, whose first line has a hyphen in it; empty for a document */
  private static void yaml(PrintStream out, TenantDetails tenant, String indent) {
    out.print((indent.isEmpty() ? "" : "- ") + "name: " + YamlText.document(tenant.name()));
    out.print(indent + "number: " + tenant.number() + "\n" + indent + "state: " + tenant.state() + "\n");
    out.print(indent + "createdAt: " + GoTime.format(tenant.createdAt()) + "\n");
    out.print(indent + "class: " + YamlText.document(tenant.tenantClass()));
    map(out, indent, "labels", new TreeMap<>(tenant.labels()));
    map(out, indent, "limits", tenant.limits());
    map(out, indent, "use", tenant.use());
    out.print(indent + "closedToOperator: " + tenant.closedToOperator() + "\n");
    if (tenant.threshold() > 0)
      out.print(indent + "shards: " + tenant.shards() + "\n" + indent + "threshold: " + tenant.threshold() + "\n");
  }

  private static void map(PrintStream out, String indent, String name, Map<String, ?> values) {
    out.print(indent + name + (values.isEmpty() ? ": {}\n" : ":\n"));
    values.forEach((key, value) -> out.print(indent + "  " + YamlText.document(key).stripTrailing() + ": "
        + (value instanceof Long number ? number + "\n" : YamlText.document(value.toString()))));
  }
}
