package io.spike.cli.config.kind;

import io.spike.api.TenantDetails;
import io.spike.api.TenantRequest;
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
import io.spike.cli.line.ExitCode;
import io.spike.client.Tenants;
import java.util.List;
import java.util.Map;

/** A tenant's description, limits and openness to operators. Its state is not configuration. */
final class TenantKind implements ObjectKind {

  private static final String CLOSED = "closedToOperator";

  @Override
  public String name() {
    return "Tenant";
  }

  @Override
  public ObjectType type() {
    return ObjectType.NAMED.optional(FieldType.TEXT, "class").optional(new FieldType.MapOf(FieldType.TEXT), "labels")
        .optional(LimitFields.type(TenantLimit.values()), "limits").optional(FieldType.TOGGLE, CLOSED);
  }

  /** Keeps an explicit {@code closedToOperator: false}, because only that opens a tenant. */
  @Override
  public Values normalize(Values values) throws CommandException {
    Values normal = ObjectKind.super.normalize(values);
    return values.map().containsKey(CLOSED) ? normal.with(CLOSED, normal.isTrue(CLOSED)) : normal;
  }

  @Override
  public Values complete(Values desired, Values stored) {
    return withClosed(desired, (desired.map().containsKey(CLOSED) ? desired : stored).isTrue(CLOSED));
  }

  private static Values withClosed(Values values, boolean isClosed) {
    return isClosed ? values.with(CLOSED, true) : values.without(CLOSED);
  }

  @Override
  public String tenantOf(Values values) {
    return values.text("name");
  }

  @Override
  public List<StoredObject> read(Cluster cluster, String name) {
    TenantDetails tenant = cluster.tenants().get(name);
    if (tenant == null)
      return List.of();
    Values values = new Values(Map.of("name", name, "class", tenant.tenantClass(), "labels", tenant.labels(), "limits",
        tenant.limits()));
    return List.of(new StoredObject(withClosed(values, tenant.closedToOperator()), 0,
        "only 'spike tenant erase' removes a tenant",
        tenant.state().equals("suspended") ? "its suspension is not exported" : ""));
  }

  @Override
  public Step prepareWrite(Cluster cluster, ObjectChange change) throws CommandException {
    boolean isClosed = change.after().isTrue(CLOSED);
    boolean opens = change.changes(CLOSED) && !isClosed;
    boolean changesSettings = change.changes("class", "labels", "limits");
    if (opens && !cluster.isPilot())
      throw new CommandException(ExitCode.DENIED,
          "only its pilot can open it to operators; write '" + CLOSED + ": true'.");
    if (changesSettings && cluster.isPilot())
      throw new CommandException(ExitCode.DENIED, "only a superuser can change its class, labels and limits.");
    Values settings = change.after().with("class", change.after().text("class"))
        .with("labels", change.after().object("labels").map())
        .with("limits", LimitFields.changed(change));
    TenantRequest request = (change.isCreation() ? settings : settings.without(CLOSED)).toMessage(TenantRequest.class);
    Tenants tenants = cluster.client().tenants();
    if (change.isCreation())
      return Step.of(change, () -> tenants.create(request)).wideningIf(false);
    return Step.of(change, () -> {
      if (changesSettings)
        tenants.update(request);
      if (opens)
        tenants.open(change.name());
      else if (change.changes(CLOSED))
        tenants.close(change.name());
    }).wideningIf(opens).withEffectIf(opens, Step.Impact.REMOVAL, "the tenant is no longer closed to operators");
  }
}
