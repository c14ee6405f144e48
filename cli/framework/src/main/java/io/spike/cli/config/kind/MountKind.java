package io.spike.cli.config.kind;

import io.spike.api.Mount;
import io.spike.api.MountAccess;
import io.spike.api.MountRequest;
import io.spike.api.MountType;
import io.spike.api.PutMountAnswer;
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
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A mount alias. The server's dry run decides whether it widens access. */
final class MountKind implements ObjectKind {

  @Override
  public String name() {
    return "Mount";
  }

  @Override
  public ObjectType type() {
    return ObjectType.IN_TENANT.required(FieldType.TEXT, "name").optional(FieldType.TEXT, "folder")
        .optional(FieldType.oneOf("kv2", "kv1", "transit"), "type");
  }

  @Override
  public Values validate(Values desired) throws CommandException {
    MountType type = typeOf(desired);
    if (desired.text("folder").isEmpty() != (type == MountType.TRANSIT))
      throw CommandException.usage(type == MountType.TRANSIT
          ? "a transit mount has no folder; remove it."
          : "folder is required; use / for the whole tenant.");
    return values(tenantOf(desired), toMount(desired));
  }

  private static Mount toMount(Values values) {
    return new Mount(values.text("name"), values.text("folder"), typeOf(values));
  }

  private static MountType typeOf(Values values) {
    return values.text("type").isEmpty() ? MountType.KV2 : MountType.fromWire(values.text("type"));
  }

  private static Values values(String tenant, Mount mount) {
    Values values = new Values(Map.of("tenant", tenant, "name", withSlash(mount.path())));
    if (mount.type() != MountType.TRANSIT)
      values = values.with("folder", withSlash(mount.folder()));
    return mount.type() == MountType.KV2 ? values : values.with("type", mount.type().wire());
  }

  private static String withSlash(String path) {
    return path.endsWith("/") ? path : path + "/";
  }

  @Override
  public List<StoredObject> read(Cluster cluster, String tenant) {
    return list(cluster, tenant).map(mount -> StoredObject.prunable(values(tenant, mount), 0)).toList();
  }

  private static Stream<Mount> list(Cluster cluster, String tenant) {
    return cluster.client().call(MountEndpoints.LIST_MOUNTS, new MountRequest(tenant, "")).mounts().stream();
  }

  @Override
  public Step prepareWrite(Cluster cluster, ObjectChange change) throws CommandException {
    AtomicReference<@Nullable PutMountAnswer> dryRun = new AtomicReference<>();
    try {
      cluster.check(change.tenant(), () -> dryRun.set(put(cluster, change, true)));
    } catch (SpikeException e) {
      Optional<Mount> overlapping = e.kind() == SpikeException.Kind.INVALID && change.isCreation()
          && cluster.exists(change.tenant())
              ? list(cluster, change.tenant()).filter(mount -> mount.overlaps(change.name())).findFirst()
              : Optional.empty();
      throw CommandException
          .usage(change.name() + " overlaps the mount alias " + overlapping.orElseThrow(() -> e).path()
              + ": delete that one first with 'spike mount delete"
              + (change.tenant().isEmpty() ? "" : " --tenant " + change.tenant())
              + "', because --prune removes an alias only after all writes.");
    }
    Optional<String> warning = MountWarnings.ofPaths(change.name(),
        change.isCreation() ? null : toMount(change.before()), toMount(change.after()));
    Optional<PutMountAnswer> response = Optional.ofNullable(dryRun.get());
    Optional<String> policies = response.flatMap(each -> MountWarnings.ofAccess(change.name(), each, _ -> false));
    return Step.of(change, () -> put(cluster, change, false))
        .withEffectIf(warning.isPresent() && cluster.exists(change.tenant()), Step.Impact.BREAKING, warning.orElse(""))
        .withEffectIf(policies.isPresent(), Step.Impact.NOTE, policies.orElse(""))
        .wideningIf(response.map(PutMountAnswer::access).map(MountAccess::mayWiden).orElse(true));
  }

  private static PutMountAnswer put(Cluster cluster, ObjectChange change, boolean isDryRun) {
    PutMountRequest request = new PutMountRequest(change.tenant(), change.name(), change.after().text("folder"),
        change.isCreation(), isDryRun, typeOf(change.after()));
    return cluster.client().call(MountEndpoints.PUT_MOUNT, request);
  }

  @Override
  public Step prepareRemoval(Cluster cluster, ObjectChange change) {
    Optional<String> warning = MountWarnings.ofPaths(change.name(), toMount(change.before()), null);
    return Step
        .of(change,
            () -> cluster.client().call(MountEndpoints.DELETE_MOUNT, new MountRequest(change.tenant(), change.name())))
        .wideningIf(false).withEffectIf(warning.isPresent(), Step.Impact.BREAKING, warning.orElse(""));
  }
}
