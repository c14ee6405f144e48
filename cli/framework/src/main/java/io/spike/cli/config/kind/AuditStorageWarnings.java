package io.spike.cli.config.kind;

import io.spike.api.AuditStorageResponse;
import io.spike.api.text.ByteSize;
import java.util.Optional;

/** Describes what a change of the audit storage settings does permanently. */
public final class AuditStorageWarnings {

  private AuditStorageWarnings() {}

  public static Optional<String> irreversibleEffect(AuditStorageResponse current, long sizeLimit, boolean archive) {
    boolean deletesMore = sizeLimit > 0 && !archive
        && (current.archive() || current.sizeLimit() == 0 || sizeLimit < current.sizeLimit());
    return deletesMore
        ? Optional.of("the oldest access and denial records beyond " + ByteSize.format(sizeLimit)
            + " will be permanently deleted, in all tenants")
        : Optional.empty();
  }
}
