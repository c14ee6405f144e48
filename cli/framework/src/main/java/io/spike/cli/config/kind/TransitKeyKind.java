package io.spike.cli.config.kind;

import io.spike.api.ConfigureTransitKeyRequest;
import io.spike.api.CreateTransitKeyRequest;
import io.spike.api.TransitKeyRequest;
import io.spike.api.TransitKeyResponse;
import io.spike.api.endpoint.CipherEndpoints;
import io.spike.api.secret.TransitPaths;
import io.spike.api.secret.Validation;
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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The settings of a transit key that do not refer to its versions. */
final class TransitKeyKind implements ObjectKind {

  private static final String DERIVED = "derived";
  private static final String DELETION_ALLOWED = "deletionAllowed";
  private static final String PERIOD = "autoRotateSeconds";

  @Override
  public String name() {
    return "TransitKey";
  }

  @Override
  public ObjectType type() {
    return ObjectType.IN_TENANT.required(FieldType.TEXT, "name").optional(FieldType.TOGGLE, DERIVED, DELETION_ALLOWED)
        .optional(new FieldType.Count(TimeUnit.NANOSECONDS.toSeconds(Long.MAX_VALUE)), PERIOD);
  }

  @Override
  public Values validate(Values desired) throws CommandException {
    String error = TransitPaths.nameError(desired.text("name"));
    if (error == null)
      error = Validation.transitRotationPeriod(TimeUnit.SECONDS.toNanos(desired.number(PERIOD)));
    if (error != null)
      throw CommandException.usage(error + ".");
    return desired;
  }

  @Override
  public List<StoredObject> read(Cluster cluster, String tenant) throws CommandException {
    cluster.requireOpenToCaller(tenant);
    List<StoredObject> keys = new ArrayList<>();
    for (String name : cluster.client().call(CipherEndpoints.LIST_TRANSIT_KEYS, new TransitKeyRequest(tenant, ""))
        .names()) {
      TransitKeyResponse key = cluster.client().call(CipherEndpoints.GET_TRANSIT_KEY,
          new TransitKeyRequest(tenant, name));
      keys.add(StoredObject.kept(Values.of(TransitKeyResponse.class, key).with("tenant", tenant).with("name", name),
          "its ciphertexts would be lost"));
    }
    return keys;
  }

  @Override
  public Step prepareWrite(Cluster cluster, ObjectChange change) throws CommandException {
    cluster.requireOpenToCaller(change.tenant());
    if (!change.isCreation() && change.changes(DERIVED))
      throw new CommandException(ExitCode.CONFLICT, "derived cannot change; define a key with another name.");
    Values after = change.after();
    return Step.of(change, () -> {
      if (change.isCreation())
        cluster.client().call(CipherEndpoints.CREATE_TRANSIT_KEY,
            new CreateTransitKeyRequest(change.tenant(), change.name(), after.isTrue(DERIVED)));
      if (change.changes(DELETION_ALLOWED, PERIOD))
        cluster.client().call(CipherEndpoints.CONFIGURE_TRANSIT_KEY, new ConfigureTransitKeyRequest(change.tenant(),
            change.name(), after.isTrue(DELETION_ALLOWED), after.number(PERIOD)));
    }).wideningIf(change.changes(DELETION_ALLOWED) && after.isTrue(DELETION_ALLOWED))
        .withEffectIf(change.isCreation(), Step.Impact.NOTE, "a new key cannot decrypt another cluster's ciphertexts");
  }
}
