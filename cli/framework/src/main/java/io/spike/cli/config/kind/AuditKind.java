package io.spike.cli.config.kind;

import io.spike.api.Retention;
import io.spike.cli.config.model.Cluster;
import io.spike.cli.config.model.FieldType;
import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.config.model.ObjectKind;
import io.spike.cli.config.model.ObjectType;
import io.spike.cli.config.model.Step;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.config.model.Values;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.Audit;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** A tenant's audit retention and recording mode. */
final class AuditKind implements ObjectKind {

  private static final String ACCESS_DAYS = "accessDays";
  private static final String DENIAL_DAYS = "denialDays";
  private static final String KEEP_SUMMARY = "keepSummary";
  private static final String RECORDING = "recording";
  private static final String DEFAULT_MODE = "folded";

  @Override
  public String name() {
    return "Audit";
  }

  @Override
  public ObjectType type() {
    return ObjectType.IN_TENANT.optional(new FieldType.Count(36_500), ACCESS_DAYS, DENIAL_DAYS)
        .optional(FieldType.TOGGLE, KEEP_SUMMARY)
        .withDefault(FieldType.oneOf(DEFAULT_MODE, "full", "strict"), RECORDING, DEFAULT_MODE);
  }

  @Override
  public List<StoredObject> read(Cluster cluster, String tenant) throws CommandException {
    if (cluster.isPilot())
      throw new CommandException(ExitCode.DENIED, "only a superuser manages it; leave it out of a pilot's files.");
    Audit audit = cluster.client().audit();
    Retention retention = audit.retention(tenant, null, null, null);
    return List.of(StoredObject.kept(new Values(Map.of("tenant", tenant,
        ACCESS_DAYS, Objects.requireNonNullElse(retention.answers(), 0L),
        DENIAL_DAYS, Objects.requireNonNullElse(retention.denials(), 0L),
        KEEP_SUMMARY, Boolean.TRUE.equals(retention.keepSummary()),
        RECORDING, audit.recording(tenant, ""))),
        "audit settings are never pruned"));
  }

  @Override
  public boolean isImplicit(Values values) {
    return values.without("tenant").map().equals(Map.of(RECORDING, DEFAULT_MODE));
  }

  @Override
  public Step prepareWrite(Cluster cluster, ObjectChange change) {
    boolean dropsSummary = change.before().isTrue(KEEP_SUMMARY) && change.changes(KEEP_SUMMARY)
        && change.after().number(ACCESS_DAYS) > 0;
    boolean deletes = LimitFields.isLowered(change, ACCESS_DAYS) || LimitFields.isLowered(change, DENIAL_DAYS)
        || dropsSummary;
    return Step.of(change, () -> write(cluster.client().audit(), change)).wideningIf(false)
        .withEffectIf(deletes && cluster.exists(change.tenant()), Step.Impact.IRREVERSIBLE,
            "older audit records or their summary will be permanently deleted");
  }

  private static void write(Audit audit, ObjectChange change) {
    Values after = change.after();
    if (change.changes(ACCESS_DAYS, DENIAL_DAYS, KEEP_SUMMARY))
      audit.retention(change.tenant(), after.number(ACCESS_DAYS), after.number(DENIAL_DAYS),
          change.changes(KEEP_SUMMARY) ? after.isTrue(KEEP_SUMMARY) : null);
    if (change.changes(RECORDING))
      audit.recording(change.tenant(), after.text(RECORDING));
  }
}
