package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.ErrorCode;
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
import io.spike.store.EventStore;
import io.spike.store.entry.Header;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Outcome;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantMutation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A tenant's permissions change between a request's authorization and its commit, on the leader and on a follower. The
 * test changes them by creating the tenant.
 */
@DisplayName("Invariant 10: a write is authorized as of its commit, and a read on one view")
@ExtendWith(SharedCluster.class)
@Tag("core")
class Invariant10CurrentPermissionsIT {

  private static final Caller ALICE = new Caller(TestCluster.SUPERUSER, "superuser", "127.0.0.1");
  private static final String PATH = "db/creds";

  private final List<LogState> authorizedOn = new ArrayList<>();
  private final AtomicReference<Duration> clockAhead = new AtomicReference<>(Duration.ZERO);

  private static NexusNode node(TestCluster cluster, boolean leads) {
    return cluster.node(leads ? cluster.leader() : cluster.follower());
  }

  private LogWriter writer(NexusNode node) {
    return new LogWriter(node.store(), node.raft()::submit, () -> Instant.now().plus(clockAhead.get()));
  }

  private static Instant deadline() {
    return Instant.now().plusSeconds(30);
  }

  /** Creates a tenant and waits until {@code node} knows it. */
  private static int create(NexusNode node, String name) throws Exception {
    Outcome.Accepted created = new LogWriter(node.store(), node.raft()::submit, Instant::now).write("create " + name,
        List.of(new TenantMutation.CreateTenant(name)), deadline(), _ -> new LogWriter.Authorized(0, ALICE));
    node.store().log().await(created.sequence()).join();
    return node.store().tenants().number(name).orElseThrow();
  }

  private static Mutation mutation() {
    return Mutation.of(PATH, new SecretCommand.WriteSecret(OptionalLong.empty(), 10),
        "{}".getBytes(StandardCharsets.US_ASCII));
  }

  /**
   * Allows the first attempt while the tenant is created concurrently, and delegates later attempts to {@code then}.
   */
  private LogWriter.WriteAuthorizer racingWithTenantCreation(NexusNode node, String tenant,
      LogWriter.WriteAuthorizer then) {
    return view -> {
      authorizedOn.add(view);
      return authorizedOn.size() == 1 ? new LogWriter.Authorized(create(node, tenant), ALICE) : then.authorize(view);
    };
  }

  private static Header header(EventStore store, Outcome.Accepted accepted) {
    store.log().await(accepted.sequence()).join();
    return store.log().entry(accepted.sequence()).orElseThrow().header();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void writeIsReauthorizedAfterPermissionChange(boolean leads, TestCluster cluster)
      throws Exception {
    NexusNode node = node(cluster, leads);
    String name = "overtaken-" + leads;
    Outcome.Accepted accepted = writer(node).write("r-" + name, List.of(mutation()), deadline(),
        racingWithTenantCreation(node, name,
            _ -> new LogWriter.Authorized(node.store().tenants().number(name).orElseThrow(), ALICE)));
    int tenant = node.store().tenants().number(name).orElseThrow();
    assertThat(authorizedOn).hasSize(2);
    assertThat(authorizedOn.get(0).authorizationSequence(tenant)).isZero();
    assertThat(authorizedOn.get(1).authorizationSequence(tenant)).isPositive();
    Header header = header(node.store(), accepted);
    assertThat(header.tenantAuthorization()).isEqualTo(authorizedOn.get(1).authorizationSequence(tenant));
    assertThat(header.validUntil()).as("the same request").isGreaterThan(header.logTime());
    assertThat(node.store().secrets().find(tenant, PATH).orElseThrow().highest()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void writeDeniedOnReauthorizationLeavesNoEntry(boolean leads, TestCluster cluster) throws Exception {
    NexusNode node = node(cluster, leads);
    String name = "revoked-" + leads;
    assertThatThrownBy(() -> writer(node).write("r-" + name, List.of(mutation()), deadline(),
        racingWithTenantCreation(node, name, _ -> {
          throw Failure.of(ErrorCode.ACCESS_UNAUTHORIZED, "not any more");
        }))).isInstanceOf(Failure.class).hasMessage("not any more");
    assertThat(authorizedOn).hasSize(2);
    assertNothingWritten(cluster, name);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void reauthorizationStopsAtDeadline(boolean leads, TestCluster cluster) throws Exception {
    NexusNode node = node(cluster, leads);
    String name = "late-" + leads;
    assertThatThrownBy(() -> writer(node).write("r-" + name, List.of(mutation()), deadline(), view -> {
      LogWriter.Authorized authorized = racingWithTenantCreation(node, name, FAIL_IF_CALLED).authorize(view);
      clockAhead.set(Duration.ofHours(1));
      return authorized;
    })).isInstanceOf(TimeoutException.class).hasMessage("timed out while re-authorizing the write");
    assertThat(authorizedOn).hasSize(1);
    assertNothingWritten(cluster, name);
  }

  private static final LogWriter.WriteAuthorizer FAIL_IF_CALLED = _ -> {
    throw new AssertionError("authorized again after the deadline");
  };

  private static void assertNothingWritten(TestCluster cluster, String name) throws Exception {
    NexusNode leader = cluster.node(cluster.leader());
    reader(leader).catchUp(deadline());
    int tenant = leader.store().tenants().number(name).orElseThrow();
    assertThat(leader.store().secrets().find(tenant, PATH)).isEmpty();
  }

  private static LogReader reader(NexusNode node) {
    return new LogReader(node.store(), node.raft()::confirmRead, Instant::now);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void readIsRepeatedAfterPermissionChange(boolean leads, TestCluster cluster)
      throws Exception {
    NexusNode node = node(cluster, leads);
    String name = "read-" + leads;
    LogState readOn = readWhileCreatingTenant(node, cluster, "tenants/" + name + "/" + PATH, name);
    int tenant = node.store().tenants().number(name).orElseThrow();
    assertThat(authorizedOn.getFirst().authorizationSequence(tenant))
        .as("the result under the old permissions is discarded")
        .isZero();
    assertThat(readOn.authorizationSequence(tenant)).isPositive();
  }

  @ParameterizedTest
  @ValueSource(strings = {PATH, "tenants/somebody-else/" + PATH})
  void readIgnoresPermissionChangeInOtherTenant(String path, TestCluster cluster) throws Exception {
    NexusNode node = node(cluster, true);
    if (node.store().tenants().number("somebody-else").isEmpty()) {
      create(node, "somebody-else");
    }
    LogState readOn = readWhileCreatingTenant(node, cluster, path, "beside-" + path.length());
    assertThat(authorizedOn).containsExactly(readOn);
  }

  @Test
  void reauthorizedReadIsNotAttributedToPolicyOfFirstAttempt(TestCluster cluster) throws Exception {
    NexusNode node = node(cluster, true);
    Call call = call(cluster, "tenants/repeated-read/" + PATH, "repeated-read");
    reader(node).read(call, view -> {
      authorizedOn.add(view.state());
      if (authorizedOn.size() == 1) {
        call.audit().setAllowedBy("policy revoked version 1", "repeated-read");
        create(node, "repeated-read");
      }
      return "";
    });
    assertThat(authorizedOn).hasSize(2);
    assertThat(call.audit().allowedBy()).isEmpty();
    assertThat(call.audit().resultTenant()).isEmpty();
  }

  private static Call call(TestCluster cluster, String path, String request) {
    Authorizer authorizer = new Authorizer(cluster.roles, (_, _, _) -> Optional.empty(), _ -> Optional.empty());
    Permissions permissions = new Permissions(authorizer,
        new Access(authorizer.principal(SpiffeId.parse(TestCluster.SUPERUSER)), Operation.SECRET_GET, path),
        "127.0.0.1");
    return new Call(permissions, request, ReadMode.DEFAULT, deadline());
  }

  /** Reads {@code path} while a tenant is created. Returns the state on which the result was authorized. */
  private LogState readWhileCreatingTenant(NexusNode node, TestCluster cluster, String path, String newTenant)
      throws Exception {
    return reader(node).read(call(cluster, path, newTenant), view -> {
      authorizedOn.add(view.state());
      if (authorizedOn.size() == 1) {
        create(node, newTenant);
      }
      return view.state();
    }).value();
  }

  @Test
  void concurrentFirstWritesUseNewTenantsPermissions(TestCluster cluster) throws Exception {
    String name = "crowd";
    List<Thread> callers = new ArrayList<>();
    List<Integer> statuses = Collections.synchronizedList(new ArrayList<>());
    for (int i = 0; i < 12; i++) {
      int caller = i;
      callers.add(Thread.ofVirtual().start(() -> {
        try {
          statuses.add(cluster.client(caller % 3, TestCluster.SUPERUSER).post("/v1/store/secrets",
              "{\"path\":\"tenants/" + name + "/p" + caller + "\",\"values\":{\"v\":\"x\"}}").status());
        } catch (Exception e) {
          throw new IllegalStateException(e);
        }
      }));
    }
    for (Thread caller : callers) {
      caller.join();
    }
    assertThat(statuses).hasSize(12).containsOnly(200);
    NexusNode node = node(cluster, true);
    reader(node).catchUp(deadline());
    int tenant = node.store().tenants().number(name).orElseThrow();
    long inForce = node.store().state().authorizationSequence(tenant);
    long newest = node.store().state().sequence();
    int found = 0;
    for (long sequence = inForce + 1; sequence <= newest; sequence++) {
      Header header = node.store().log().entry(sequence).orElseThrow().header();
      if (header.tenant() == tenant) {
        found++;
        assertThat(header.tenantAuthorization()).isEqualTo(inForce);
      }
    }
    assertThat(found).isEqualTo(12);
  }
}
