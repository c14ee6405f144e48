package io.spike.cli.tenant;

import io.spike.api.TenantDetails;
import io.spike.api.secret.TenantLimit;
import io.spike.api.wire.GoTime;
import io.spike.api.wire.RawJson;
import io.spike.api.wire.TenantCodecs;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.io.PrintStream;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Prints tenants in each output format. */
final class TenantPrinter {

  private TenantPrinter() {}

  /** Prints one tenant in full. */
  static void print(PrintStream out, Format format, TenantDetails tenant) {
    new Renderer(out, format).print(RawJson.of(TenantCodecs.details(tenant)), yaml(tenant), () -> {
      out.print("Name:    " + tenant.name() + "\nState:   " + tenant.state() + "\nCreated: "
          + GoTime.format(tenant.createdAt().truncatedTo(ChronoUnit.SECONDS)) + "\n");
      if (!tenant.tenantClass().isEmpty())
        out.println("Class:   " + tenant.tenantClass());
      if (!tenant.labels().isEmpty())
        out.println("Labels:  " + tenant.labels().entrySet().stream().map(Object::toString)
            .collect(Collectors.joining(", ")));
      if (tenant.closedToOperator())
        out.print("Closed:  superusers need break-glass access to access values\n");
      if (tenant.threshold() > 0)
        out.print("Key:     tenant-held, " + tenant.threshold() + " of " + tenant.shards() + " shards\n");
      out.print("\n");
      printUsage(out, List.of(tenant), false);
    });
  }

  /** Prints one line per tenant. */
  static void print(PrintStream out, Format format, List<TenantDetails> tenants) {
    new Renderer(out, format).print(RawJson.of(TenantCodecs.details(tenants)),
        tenants.stream().map(TenantPrinter::yaml).toList(), () -> {
          Table table = new Table("TENANT", "STATE", "CLASS", "SECRETS", "CREATED");
          tenants.forEach(tenant -> table.row(tenant.name(), tenant.state(), tenant.tenantClass(),
              formatAmount(tenant.use(), TenantLimit.SECRETS),
              GoTime.format(tenant.createdAt().truncatedTo(ChronoUnit.SECONDS))));
          table.print(out);
        });
  }

  /** Prints usage and limits of one or all tenants. */
  static void printUsage(PrintStream out, List<TenantDetails> tenants, boolean showTenantColumn) {
    Table table = showTenantColumn
        ? new Table("TENANT", "RESOURCE", "USED", "LIMIT")
        : new Table("RESOURCE", "USED", "LIMIT");
    for (TenantDetails tenant : tenants) {
      for (TenantLimit limit : TenantLimit.values()) {
        String used = formatAmount(tenant.use(), limit);
        String max = formatAmount(tenant.limits(), limit);
        if (showTenantColumn && !used.isEmpty()) {
          table.row(tenant.name(), limit.wire(), used, max);
        } else if (!showTenantColumn && !(used + max).isEmpty()) {
          table.row(limit.wire(), used, max);
        }
      }
    }
    table.print(out);
  }

  private static Fields yaml(TenantDetails tenant) {
    Fields fields = new Fields().add("name", tenant.name()).add("number", tenant.number()).add("state", tenant.state())
        .add("createdAt", tenant.createdAt()).add("class", tenant.tenantClass())
        .add("labels", new TreeMap<>(tenant.labels()))
        .add("limits", tenant.limits()).add("use", tenant.use()).add("closedToOperator", tenant.closedToOperator());
    return tenant.threshold() > 0 ? fields.add("shards", tenant.shards()).add("threshold", tenant.threshold()) : fields;
  }

  static String formatAmount(Map<String, Long> numbers, TenantLimit limit) {
    Long number = numbers.get(limit.wire());
    return number == null ? "" : number.toString();
  }
}
