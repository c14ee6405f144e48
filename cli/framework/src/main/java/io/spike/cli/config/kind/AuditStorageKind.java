package io.spike.cli.config.kind;

import io.spike.api.AuditStorageRequest;
import io.spike.api.AuditStorageResponse;
import io.spike.cli.config.model.Cluster;
import io.spike.cli.config.model.FieldType;
import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.config.model.ObjectKind;
import io.spike.cli.config.model.ObjectType;
import io.spike.cli.config.model.Step;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.config.model.Values;
import io.spike.cli.line.CommandException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The audit log's size limit and archive. The object exists once compaction is on. */
final class AuditStorageKind implements ObjectKind {

  private static final String SIZE_LIMIT = "sizeLimit";
  private static final String ARCHIVE = "archive";

  @Override
  public String name() {
    return "AuditStorage";
  }

  @Override
  public ObjectType type() {
    return ObjectType.EMPTY.optional(FieldType.COUNT, SIZE_LIMIT).optional(FieldType.TOGGLE, ARCHIVE);
  }

  @Override
  public Values validate(Values desired) throws CommandException {
    String error = AuditStorageRequest.sizeLimitError(desired.number(SIZE_LIMIT));
    if (error != null)
      throw CommandException.usage(error + ".");
    return desired;
  }

  @Override
  public List<StoredObject> read(Cluster cluster, String tenant) {
    if (!tenant.isEmpty())
      return List.of();
    AuditStorageResponse storage = cluster.client().audit().storage();
    Values values = new Values(Map.of(SIZE_LIMIT, storage.sizeLimit(), ARCHIVE, storage.archive()));
    return storage.enabled() ? List.of(StoredObject.kept(values, "audit settings are never pruned")) : List.of();
  }

  @Override
  public Step prepareWrite(Cluster cluster, ObjectChange change) {
    long limit = change.after().number(SIZE_LIMIT);
    boolean archive = change.after().isTrue(ARCHIVE);
    Optional<String> effect = AuditStorageWarnings.irreversibleEffect(cluster.client().audit().storage(), limit,
        archive);
    return Step.of(change, () -> cluster.client().audit().setStorage(limit, archive)).wideningIf(false)
        .withEffectIf(effect.isPresent(), Step.Impact.IRREVERSIBLE, effect.orElse(""));
  }
}
