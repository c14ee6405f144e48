package io.spike.cli.tenant;

import io.spike.api.TenantPartsAnswer;
import io.spike.api.TenantPartsAnswer.Part;
import io.spike.api.secret.TenantLimit;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import java.io.PrintStream;
import java.util.List;

/**
 * Prints the usage and limits of a tenant's scopes. A scope is a folder with its own limits; the API calls it a part.
 */
final class ScopeUsagePrinter {

  private ScopeUsagePrinter() {}

  static void print(PrintStream out, Format format, List<Part> scopes) {
    RawJson json = RawJson.of(Codecs.of(TenantPartsAnswer.class).encode(new TenantPartsAnswer(scopes, null)));
    new Renderer(out, format).print(json, () -> {
      Table table = new Table("SCOPE", "RESOURCE", "USED", "LIMIT");
      for (Part scope : scopes) {
        for (TenantLimit limit : TenantLimit.values()) {
          String used = TenantPrinter.formatAmount(scope.use(), limit);
          String max = TenantPrinter.formatAmount(scope.limits(), limit);
          if (!(used + max).isEmpty())
            table.row(scope.part(), limit.wire(), used, max);
        }
      }
      table.print(out);
    });
  }
}
