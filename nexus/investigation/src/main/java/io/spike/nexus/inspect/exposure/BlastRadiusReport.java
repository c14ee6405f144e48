package io.spike.nexus.inspect.exposure;

import io.spike.api.SecretUsesAnswer;
import io.spike.nexus.call.Failure;
import io.spike.store.EventStore;
import io.spike.store.index.SecretUseSummary;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the secrets that one identity or login read, wrote or exported. For one page; not thread-safe. */
final class BlastRadiusReport {

  private final ExposurePage page;
  private final EventStore store;

  BlastRadiusReport(ExposurePage page, EventStore store) {
    this.page = page;
    this.store = store;
  }

  SecretUsesAnswer find() throws Failure {
    ExposurePage.Uses uses = page.findRequestedUses(List.of());
    if (page.request.followsCopies()) {
      uses.byPath().forEach(this::followUses);
    }
    SecretUsesAnswer found = page.toResponse(uses.rows(), uses.next(),
        Stream.concat(page.gaps().stream(), page.others.gaps().stream()).toList());
    return found.with(found.uses(), found.next(), found.gaps(), List.of(), page.others.notes());
  }

  private void followUses(String path, List<SecretUseSummary> uses) {
    if (uses.stream().anyMatch(ExposurePage::isTenantExport)) {
      Set<String> exporters = uses.stream().map(SecretUseSummary::identity).collect(Collectors.toSet());
      store.secrets().paths(path, store.state())
          .forEach(each -> page.copies.follow(each, page.exports.of(each, exporters::contains), (_, _) -> true));
    } else {
      page.copies.follow(path, uses, (_, _) -> true);
    }
  }

}
