package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.wire.ValuesJson;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.ReadMode;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.RequestDigest;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.secret.ValuesPatch;
import io.spike.nexus.secret.VersionChange;
import io.spike.nexus.secret.VersionChange.Action;
import io.spike.nexus.secret.VersionSelection;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Calls a node's secret service as the superuser with KV version 2 semantics, with hooks for injecting races. */
final class KvCaller {

  private final SecretService secrets;
  private final Authorizer authorizer;

  /**
   * Creates a caller on one node.
   *
   * @param submission submits a proposal
   * @param afterLookup runs after each lookup of a secret's state, before the state is used
   */
  KvCaller(TestCluster cluster, NexusNode node, BiFunction<byte[], Instant, CompletableFuture<byte[]>> submission,
      Runnable afterLookup) {
    LogReader reader = new LogReader(node.store(), node.raft()::confirmRead, Instant::now);
    LogWriter writer = new LogWriter(node.store(), submission, Instant::now);
    secrets = new SecretService(node.store(), new Tenants(node.store(), reader, writer, true), reader, writer,
        new MetadataReader(node.store(), () -> {
          afterLookup.run();
          return Instant.now();
        }), Instant::now, ValuesJson::differingNames, 10, _ -> Optional.empty());
    authorizer = new Authorizer(cluster.roles, node.store().policies()::findAllowingPolicy,
        node.store().tenants()::number);
  }

  SecretService secrets() {
    return secrets;
  }

  Call call(Operation operation, String path) {
    return call(TestCluster.SUPERUSER, operation, path);
  }

  Call call(String caller, Operation operation, String path) {
    Access access = new Access(authorizer.principal(SpiffeId.parse(caller)), operation, path);
    return new Call(new Permissions(authorizer, access, ""), UUID.randomUUID().toString(), ReadMode.DEFAULT,
        Call.deadlineFromNow());
  }

  void change(String path, Action action, List<Long> versions) throws Exception {
    secrets.changeVersions(call(Operation.valueOf("SECRET_" + action), path), TenantPath.parse(path),
        VersionSelection.NEWEST,
        VersionChange.of(action, versions));
  }

  static void assertConflict(Throwable thrown) {
    assertThat(thrown).isInstanceOfSatisfying(Failure.class,
        failure -> assertThat(failure.currentVersion()).isPresent());
  }

  /** Returns the number of the new version. */
  long write(String path, String value, OptionalLong cas) throws Exception {
    return secrets.write(call(Operation.SECRET_PUT, path), TenantPath.parse(path), VersionSelection.NEWEST,
        ("{\"v\":\"" + value + "\"}").getBytes(UTF_8), cas).value().version().number();
  }

  /** Returns the number of the new version, or of the deleted version that could not be patched. */
  long patch(String path, ValuesPatch patch, OptionalLong cas) throws Exception {
    return secrets.patch(call(Operation.SECRET_PUT, path), TenantPath.parse(path), VersionSelection.NEWEST, patch,
        new RequestDigest(), cas)
        .value().version()
        .number();
  }
}
