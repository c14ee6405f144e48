package io.spike.nexus.tenant;

import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.crypto.Crypto;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.tenant.TenantMutation;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves tenant names to the numbers that identify tenants in the store, creating tenants if automatic creation is
 * enabled. Thread-safe.
 */
public final class Tenants {

  @SuppressWarnings("StaticAssignmentOfThrowable") // a Failure is immutable and has no stack trace
  public static final Failure NOT_FOUND = Failure.notFound("there is no such tenant");

  /** For a request that would have stored something in the tenant. */
  @SuppressWarnings("StaticAssignmentOfThrowable") // as above
  public static final Failure NOT_CREATED = Failure
      .notFound("there is no such tenant; check the name, or create the tenant with 'spike tenant create'");

  private static final Logger LOG = LoggerFactory.getLogger(Tenants.class);
  private static final int REQUEST_ID_BYTES = 16;

  private final EventStore store;
  private final LogReader reader;
  private final LogWriter writer;
  private final boolean autoCreate;

  /** @param autoCreate whether the first write to a tenant creates it */
  public Tenants(EventStore store, LogReader reader, LogWriter writer, boolean autoCreate) {
    this.store = store;
    this.reader = reader;
    this.writer = writer;
    this.autoCreate = autoCreate;
  }

  /** The number in this node's state; 404 if unknown. For reads that have already caught up. */
  public int requireNumber(String name) throws Failure {
    return store.tenants().number(name).orElseThrow(Tenants::notFound);
  }

  public static Failure notFound() {
    return NOT_FOUND;
  }

  /** The number, once this node has caught up. For administrative writes, which also check the tenant's state before they propose. */
  public int requireNumberAfterCatchUp(Call call, String name) throws Exception {
    reader.catchUp(call.deadline());
    return requireNumber(name);
  }

  /** The number, creating a missing tenant if automatic creation is enabled. */
  public int getOrCreate(Call call, String name) throws Exception {
    return resolve(call, name, autoCreate);
  }

  /** The number, creating a missing tenant. For an import, which only a superuser may run. */
  public int getOrCreateForImport(Call call, String name) throws Exception {
    return resolve(call, name, true);
  }

  private int resolve(Call call, String name, boolean mayCreate) throws Exception {
    Optional<Integer> number = store.tenants().number(name);
    if (number.isPresent()) {
      return number.get();
    }
    // This node may not know yet that the tenant was created, or that the caller's token was revoked.
    reader.catchUp(call.deadline());
    if (!mayCreate) {
      return store.tenants().number(name).orElseThrow(() -> NOT_CREATED);
    }
    Await.on(store.log().await(create(call, name)), call.deadline());
    return requireNumber(name);
  }

  /** The number; empty if a write would create the tenant, and 404 if it would not. For dry runs. */
  public Optional<Integer> findNumberForDryRun(String name) throws Failure {
    Optional<Integer> number = store.tenants().number(name);
    if (number.isEmpty() && !autoCreate) {
      throw NOT_CREATED;
    }
    return number;
  }

  /** Creates the tenant unless another request did; returns a sequence number at which it exists. */
  private long create(Call call, String name) throws Exception {
    String requestId = HexFormat.of().formatHex(Crypto.random(REQUEST_ID_BYTES));
    try {
      Outcome.Accepted created = writer.write(requestId, List.of(new TenantMutation.CreateTenant(name)),
          call.deadline(),
          view -> new LogWriter.Authorized(0, call.permissions().authorize(view)));
      LOG.info("created a tenant at position {}.{}", created.clusterEpoch(), created.sequence());
      return created.sequence();
    } catch (RefusedException e) {
      if (e.refusal() instanceof Refusal.TenantNameTaken) {
        return e.sequence();
      }
      throw e;
    }
  }
}
