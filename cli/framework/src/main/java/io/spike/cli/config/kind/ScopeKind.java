package io.spike.cli.config.kind;

import io.spike.api.secret.TenantLimit;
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

/** The limits of a folder in a tenant. */
final class ScopeKind implements ObjectKind {

  @Override
  public String name() {
    return "Scope";
  }

  @Override
  public ObjectType type() {
    return ObjectType.EMPTY.required(FieldType.TEXT, "tenant", "name")
        .required(
            LimitFields.type(TenantLimit.SECRETS, TenantLimit.VERSIONS, TenantLimit.BYTES, TenantLimit.VALUE_BYTES),
            "limits");
  }

  @Override
  public Values validate(Values desired) throws CommandException {
    if (List.of(desired.text("name").split("/", -1)).contains(""))
      throw CommandException.usage("name must be a folder such as team-a/db, without a slash at either end.");
    return desired;
  }

  @Override
  public List<StoredObject> read(Cluster cluster, String tenant) {
    if (tenant.isEmpty())
      return List.of();
    return cluster.client().tenants().parts(tenant).stream().filter(scope -> !scope.limits().isEmpty())
        .map(scope -> StoredObject
            .prunable(new Values(Map.of("tenant", tenant, "name", scope.part(), "limits", scope.limits())), 0))
        .toList();
  }

  @Override
  public Step prepareWrite(Cluster cluster, ObjectChange change) {
    return Step
        .of(change,
            () -> cluster.client().tenants().limitPart(change.tenant(), change.name(), LimitFields.changed(change)))
        .wideningIf(false);
  }

  @Override
  public Step prepareRemoval(Cluster cluster, ObjectChange change) {
    return prepareWrite(cluster, change);
  }
}
