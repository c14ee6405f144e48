package io.spike.nexus.seal;

import io.spike.api.ErrorCode;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.log.Writer;
import io.spike.store.EventStore;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Refusal;
import io.spike.store.proposal.Mutation;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantMutation;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rotates the keys of tenants: another key is current with one entry of the log (*TenantKeyRotated*); what was written before
 * is encrypted anew behind that, in small steps (*PayloadsResealed*), by whoever leads, and the old key is removed
 * (*TenantKeyRetired*). Their cipher keys, only when somebody asks: another one is current (*CipherKeyRotated*), and all older
 * ones stay. Thread-safe but for {@link #step}.
 */
public final class TenantRotations {

  /**
   * By so many entries the log may grow under one key of a tenant. Each entry encrypts two payloads at most, so that no key comes
   * near the 2^32 that AES-GCM with random nonces allows.
   */
  public static final long MAX_ENTRIES = 1L << 28;

  private static final Logger LOG = LoggerFactory.getLogger(TenantRotations.class);
  private static final int SYSTEM = 0;
  /** Of one step, so that it holds nobody up. */
  private static final int BYTES = 256 * 1024;
  private static final Duration STEP = Duration.ofSeconds(5);

  private final EventStore store;
  private final Writer writer;
  private final InstantSource clock;
  private final Duration every;
  private final long entries;
  private final Caller self;
  private final RepeatedWarning warning = new RepeatedWarning(LOG);
  /** The tenant whose key was looked at last: one is looked at with each step. */
  private int looked = -1;

  /**
   * @param every how old a tenant key may become before the leader rotates it; zero: as old as it likes
   * @param entries by how many entries the log may grow before the leader rotates it, whatever its age
   * @param self this node's SPIFFE ID
   */
  public TenantRotations(EventStore store, Writer writer, InstantSource clock, Duration every, long entries,
      String self) {
    this.store = store;
    this.writer = writer;
    this.clock = clock;
    this.every = every;
    this.entries = entries;
    this.self = new Caller(self, "rotation of a tenant's key", "");
  }

  /**
   * Makes another key of a tenant current; returns its epoch once it is, in this node's view.
   *
   * @param name of the tenant, empty for the system tenant
   * @throws Failure when there is no such tenant, or what it wrote is still being encrypted anew
   */
  long start(Call call, String name) throws Exception {
    return start(name, call.requestId(), call.deadline(), call.rights()::on);
  }

  /**
   * Makes another cipher key of a tenant current, which is all there is to do: returns its epoch once it is, in this node's
   * view.
   *
   * @param name of the tenant, empty for the system tenant
   * @throws Failure when there is no such tenant, or another request made another key current at the same time
   */
  long rotateCipher(Call call, String name) throws Exception {
    Tenant tenant = tenant(name);
    int epoch = tenant.cipherEpoch() + 1;
    try {
      return rotate(new TenantMutation.RotateCipherKey(tenant.number(), name, epoch), call.requestId(), call.deadline(),
          call.rights()::on);
    } catch (RefusedException e) {
      throw e.refusal() instanceof Refusal.NothingNew ? overtaken(epoch) : e;
    }
  }

  /**
   * Has a tenant's cipher encrypt under a key that was never wrapped otherwise than it is now, if that can be before the deadline;
   * {@link #step} does it again, together with the tenant's other key.
   */
  void renewCipher(Call call, String name) throws InterruptedException {
    attempt("another cipher key", () -> rotate(new TenantMutation.RotateCipherKey(tenant(name).number(), name,
        tenant(name).cipherEpoch() + 1), UUID.randomUUID().toString(), call.deadline(), call.rights()::on));
  }

  private static Failure overtaken(int epoch) {
    return Failure.of(ErrorCode.ENTITY_EXISTS,
        "another request rotated this cipher key at the same time, to epoch " + Integer.toUnsignedString(epoch));
  }

  private long start(String name, String requestId, Instant deadline, Permissions rights) throws Exception {
    Tenant tenant = tenant(name);
    int epoch = tenant.keyEpoch() + 1;
    try {
      return rotate(new TenantMutation.RotateTenantKey(tenant.number(), name, epoch), requestId, deadline, rights);
    } catch (RefusedException e) {
      throw e.refusal() instanceof Refusal.NothingNew ? underWay(tenant) : e;
    }
  }

  private Tenant tenant(String name) throws Failure {
    int number = store.tenant(name)
        .orElseThrow(() -> Failure.of(ErrorCode.API_NOT_FOUND, "there is no such tenant"));
    return Objects.requireNonNull(store.state().tenants().get(number));
  }

  /** The epoch that is current by this wish, in this node's view; a request that is repeated gets that of the first time. */
  private long rotate(Mutation mutation, String requestId, Instant deadline, Permissions rights) throws Exception {
    long sequence = writer.write(requestId, List.of(mutation), deadline,
        view -> new Writer.Authorized(SYSTEM, rights.on(view))).sequence();
    store.await(sequence).get();
    return Integer.toUnsignedLong(switch (store.log().requireEntry(sequence).event()) {
      case TenantEvent.TenantKeyRotated e -> e.epoch();
      case TenantEvent.CipherKeyRotated e -> e.epoch();
      default -> throw new IllegalStateException("entry " + sequence + " rotates no key of a tenant");
    });
  }

  private static Failure underWay(Tenant tenant) {
    return Failure.of(ErrorCode.ENTITY_EXISTS, "what the tenant wrote is still being encrypted anew, under its key"
        + " of epoch " + Integer.toUnsignedString(tenant.keyEpoch()));
  }

  /**
   * The leader's next step for each tenant that has one; also to start what is due, one tenant after the other. A tenant that
   * does not get on holds up no other.
   */
  public void step() throws InterruptedException {
    boolean advanced = false;
    for (Tenant tenant : store.tenantRotation().reencrypting()) {
      advanced |= attempt("encrypting anew what tenant " + tenant.number() + " wrote",
          () -> writer.control(
              () -> store.tenantRotation().proposeReencrypt(tenant.number(), self, BYTES).orElseThrow(),
              Instant.now().plus(STEP)));
    }
    for (Tenant tenant : store.tenantRotation().retirable()) {
      attempt("removing the old key of tenant " + tenant.number(),
          () -> writer.control(() -> store.tenantRotation().proposeRetirement(tenant.number(), self).orElseThrow(),
              Instant.now().plus(STEP)));
    }
    if (!advanced) {
      attempt("a rotation of a tenant's key that is due", this::startWhenDue);
    }
  }

  private @Nullable Object startWhenDue() throws Exception {
    Tenant tenant = store.tenantRotation().after(looked);
    looked = tenant.number();
    if (tenant.isReencrypting() || tenant.isWithoutKeys()
        || tenant.isHeld() && !store.tenantHolders().isHere(tenant.number())) {
      return null;
    }
    Optional<String> name = store.tenantName(tenant.number());
    Optional<String> why = due(tenant);
    if (name.isPresent() && why.isPresent()) {
      if (isOlderThanHolders(tenant)) {
        // Who had its keys moved may have gone before its cipher had another one, and one more does no harm.
        rotate(new TenantMutation.RotateCipherKey(tenant.number(), name.get(), tenant.cipherEpoch() + 1),
            UUID.randomUUID().toString(), Instant.now().plus(STEP), _ -> self);
      }
      start(name.get(), UUID.randomUUID().toString(), Instant.now().plus(STEP), _ -> self);
      LOG.warn("the key of tenant {} {} and is rotated", tenant.number(), why.get());
    }
    return null;
  }

  private Optional<String> due(Tenant tenant) {
    if (isOlderThanHolders(tenant)) {
      return Optional.of("lay under the root key alone before its holders had one");
    }
    if (store.state().sequence() - Math.max(tenant.rotated(), tenant.named()) >= entries) {
      return Optional.of("has been there for " + entries + " entries of the log");
    }
    return !every.isZero() && Clocks.nanos(clock) - store.tenantRotation().since(tenant) >= every.toNanos()
        ? Optional.of("is older than " + every)
        : Optional.empty();
  }

  private static boolean isOlderThanHolders(Tenant tenant) {
    return tenant.isHeld() && tenant.rotated() < tenant.life().holders().since();
  }

  /** Whether it went well. */
  private boolean attempt(String what, Callable<@Nullable Object> step) throws InterruptedException {
    try {
      step.call();
      return true;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      warning.tell(what + " failed and is tried again: " + e.getMessage());
      return false;
    }
  }

  /** Judges anew on each view. */
  @FunctionalInterface
  private interface Permissions {
    Caller on(LogState view) throws Exception;
  }
}
