package io.spike.cli.config.kind;

import io.spike.api.MountRequest;
import io.spike.api.PutMountRequest;
import io.spike.api.endpoint.MountEndpoints;
import io.spike.cli.config.model.Cluster;
import io.spike.cli.config.model.FieldType;
import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.config.model.ObjectKind;
import io.spike.cli.config.model.ObjectType;
import io.spike.cli.config.model.Step;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.config.model.Values;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.Map;

/** A mount alias. It grants nothing, because policies apply to the path behind it. */
final class MountKind implements ObjectKind {

  @Override
  public String name() {
    return "Mount";
  }

  @Override
  public ObjectType type() {
    return ObjectType.IN_TENANT.required(FieldType.TEXT, "name", "folder");
  }

  @Override
  public Values validate(Values desired) {
    return values(tenantOf(desired), desired.text("name"), desired.text("folder"));
  }

  private static Values values(String tenant, String path, String folder) {
    return new Values(Map.of("tenant", tenant, "name", withSlash(path), "folder", withSlash(folder)));
  }

  private static String withSlash(String path) {
    return path.endsWith("/") ? path : path + "/";
  }

  @Override
  public List<StoredObject> read(Cluster cluster, String tenant) {
    return cluster.client().call(MountEndpoints.LIST_MOUNTS, new MountRequest(tenant, "")).mounts().stream()
        .map(mount -> StoredObject.prunable(values(tenant, mount.path(), mount.folder()), 0)).toList();
  }

  @Override
  public Step prepareWrite(Cluster cluster, ObjectChange change) throws CommandException {
    try {
      cluster.check(change.tenant(), () -> put(cluster, change, true));
    } catch (SpikeException e) {
      if (!String.valueOf(e.getMessage()).contains("overlaps the mount alias"))
        throw e;
      throw CommandException.usage(e.getMessage() + " with 'spike mount delete"
          + (change.tenant().isEmpty() ? "" : " --tenant " + change.tenant())
          + "', because --prune removes an alias only after all writes.");
    }
    return Step.of(change, () -> put(cluster, change, false)).wideningIf(false);
  }

  private static void put(Cluster cluster, ObjectChange change, boolean isDryRun) {
    cluster.client().call(MountEndpoints.PUT_MOUNT, new PutMountRequest(change.tenant(), change.name(),
        change.after().text("folder"), change.isCreation(), isDryRun));
  }

  @Override
  public Step prepareRemoval(Cluster cluster, ObjectChange change) {
    return Step
        .of(change,
            () -> cluster.client().call(MountEndpoints.DELETE_MOUNT, new MountRequest(change.tenant(), change.name())))
        .wideningIf(false);
  }
}
