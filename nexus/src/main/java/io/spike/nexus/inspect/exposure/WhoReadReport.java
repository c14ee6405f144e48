package io.spike.nexus.inspect.exposure;

import io.spike.api.SecretUsesAnswer;
import io.spike.api.SecretUsesRequest;
import io.spike.nexus.call.Failure;
import java.util.List;

/** Lists who read, wrote or exported one secret. For one page; not thread-safe. */
final class WhoReadReport {

  private final ExposurePage page;
  private final SecretUsesRequest request;

  WhoReadReport(ExposurePage page) {
    this.page = page;
    this.request = page.request;
  }

  SecretUsesAnswer find() throws Failure {
    boolean isFirstPage = request.after().isEmpty();
    ExposurePage.Uses uses = page
        .findRequestedUses(isFirstPage ? page.exports.of(request.path(), _ -> true) : List.of());
    if (request.followsCopies() && request.asCurrent() == 0) {
      // Without this, a value that was moved away would look rotated.
      uses.byPath().forEach((path, pathUses) -> page.copies.follow(path, pathUses, (_, _) -> true));
    }
    if (request.followsCopies() && isFirstPage) {
      page.copies.traceBack(request.path(), page::isByRequestedActor);
    }
    return page.toResponse(uses.rows(), uses.next(), page.gaps());
  }
}
