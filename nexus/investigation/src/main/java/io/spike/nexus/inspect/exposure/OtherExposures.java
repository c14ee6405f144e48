package io.spike.nexus.inspect.exposure;

import io.spike.api.AuditGap;
import io.spike.store.index.IndexedRecord;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Collects what an identity obtained besides secrets, which a blast radius has no rows for. Not thread-safe. */
final class OtherExposures implements Consumer<IndexedRecord> {

  private static final String NEXT_STEP = "; 'spike incident open --dry-run' with its name lists what to replace";

  private final Set<Exposure> found = EnumSet.noneOf(Exposure.class);

  @Override
  public void accept(IndexedRecord record) {
    found.add(Exposure.of(record));
  }

  /** Whoever has one of these keys can decrypt secrets without a request, so no list of reads is complete. */
  List<AuditGap> gaps() {
    if (!found.contains(Exposure.ROOT_KEY) && !found.contains(Exposure.TENANT_SHARDS)) {
      return List.of();
    }
    String keys = found.contains(Exposure.ROOT_KEY) ? "the root key or recovery shards" : "shards of a tenant's key";
    return List.of(new AuditGap(AuditGap.KEYS_EXPOSED, "", "this identity held " + keys
        + ", which decrypt backups and disks without leaving a record" + NEXT_STEP));
  }

  List<String> notes() {
    List<String> actions = found.stream().map(OtherExposures::describe).filter(text -> !text.isEmpty()).toList();
    return actions.isEmpty() ? List.of() : List.of("this identity also " + String.join(" and ", actions) + NEXT_STEP);
  }

  private static String describe(Exposure exposure) {
    return switch (exposure) {
      case TRANSIT -> "used transit keys";
      case CIPHER -> "used the cipher";
      case BACKUP -> "held a backup";
      case TENANT_IMPORT -> "imported a tenant";
      case SECRET_ID -> "handled AppRole secret IDs";
      case ISSUER -> "changed who can log in";
      case SHARD_HOLDERS -> "changed who receives recovery shards";
      case POLICY -> "wrote policies";
      // The report has rows or gaps for these. A token's requests count as those of its identity.
      case NOTHING, VALUES, TENANT_EXPORT, ROOT_KEY, TENANT_SHARDS, TOKEN -> "";
    };
  }
}
