package io.spike.cli.config.kind;

import io.spike.api.AuditStorageResponse;
import io.spike.api.ByteSize;
import java.util.ArrayList;
import java.util.List;

/** Describes what a change of the audit storage settings does permanently. */
public final class AuditStorageWarnings {

  private AuditStorageWarnings() {}

  public static List<String> irreversibleEffects(AuditStorageResponse current, long sizeLimit, boolean archive) {
    List<String> effects = new ArrayList<>();
    if (!current.enabled())
      effects
          .add("compaction cannot be turned off again, and earlier versions cannot verify the entries that it writes");
    if (sizeLimit > 0 && !archive && (current.archive() || current.sizeLimit() == 0 || sizeLimit < current.sizeLimit()))
      effects.add("the oldest access and denial records beyond " + ByteSize.format(sizeLimit)
          + " will be permanently deleted, in all tenants");
    return effects;
  }
}
