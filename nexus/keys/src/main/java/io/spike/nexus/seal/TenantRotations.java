package io.spike.nexus.seal;

import io.spike.api.ErrorCode;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RefusedException;
import io.spike.store.EventStore;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.Refusal;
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
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rotates the keys that encrypt each tenant's stored data. One log entry makes the new key current
 * (*TenantKeyRotated*); the leader then re-encrypts older data in small steps (*PayloadsReencrypted*) and removes the
 * old key (*TenantKeyRetired*). Cipher keys, which serve the encryption API, rotate on request or by use
 * (*CipherKeyRotated*), and all older ones are kept. Thread-safe except for {@link #step}.
 */
public final class TenantRotations {

  /**
   * How many entries the log may grow by under one tenant key. Each entry encrypts at most two payloads, so no key
   * approaches the 2^32 limit of AES-GCM with random nonces.
   */
  public static final long MAX_ENTRIES = 1L << 28;

  private static final Logger LOG = LoggerFactory.getLogger(TenantRotations.class);
  private static final int SYSTEM = 0;
  /** Bytes per step, kept small so as not to delay other writes. */
  private static final int BYTES_PER_STEP = 256 * 1024;
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration INLINE_ROTATION_TIMEOUT = Duration.ofSeconds(2);

  private final EventStore store;
  private final LogWriter writer;
  private final InstantSource clock;
  private final Duration interval;
  private final long maxEntries;
  private final Caller self;
  private final RepeatedWarning warning = new RepeatedWarning(LOG);
  /** The tenant whose key was checked last; each step checks one. */
  private int lastChecked = -1;

  /**
   * @param interval the age at which the leader rotates a tenant key; zero for no age limit
   * @param maxEntries the log growth after which the leader rotates it regardless of age, and the mean number of
   *     encryptions per cipher key
   * @param self this node's SPIFFE ID
   */
  public TenantRotations(EventStore store, LogWriter writer, InstantSource clock, Duration interval, long maxEntries,
      String self) {
    this.store = store;
    this.writer = writer;
    this.clock = clock;
    this.interval = interval;
    this.maxEntries = maxEntries;
    this.self = new Caller(self, "rotation of a tenant's key", "");
  }

  /**
   * Rotates a tenant's key; returns the new epoch once it is current in this node's view.
   *
   * @param name the tenant's name; empty for the system tenant
   * @throws Failure if there is no such tenant, or its data is still being re-encrypted
   */
  long start(Call call, String name) throws Exception {
    return start(name, call.requestId(), call.deadline(), call.permissions()::authorize);
  }

  /**
   * Rotates a tenant's cipher key, which needs no re-encryption; returns the new epoch once it is current in this
   * node's view.
   *
   * @param name the tenant's name; empty for the system tenant
   * @throws Failure if there is no such tenant, or another request rotated the key concurrently
   */
  long rotateCipher(Call call, String name) throws Exception {
    Tenant tenant = tenant(name);
    int epoch = tenant.cipherEpoch() + 1;
    try {
      return rotate(new TenantMutation.RotateCipherKey(tenant.number(), name, epoch), call.requestId(), call.deadline(),
          call.permissions()::authorize);
    } catch (RefusedException e) {
      throw e.refusal() instanceof Refusal.NothingNew ? concurrentRotationFailure(epoch) : e;
    }
  }

  /**
   * Tries before the deadline to give a tenant's cipher a key that has only ever had its current wrapping. {@link
   * #step} repeats this when it rotates the tenant key.
   */
  void tryRotateCipher(Call call, String name) throws InterruptedException {
    attempt("cipher key rotation", () -> rotate(new TenantMutation.RotateCipherKey(tenant(name).number(), name,
        tenant(name).cipherEpoch() + 1), UUID.randomUUID().toString(), call.deadline(), call.permissions()::authorize));
  }

  /**
   * Call for each encryption with a tenant's cipher key. Rotates the key with a probability of one in {@code
   * maxEntries}, which needs no counter that nodes share or that survives restarts. With {@link #MAX_ENTRIES}, the
   * chance that a key reaches 2^32 encryptions is e^-16. A failed rotation does not fail the encryption.
   */
  public void countEncryption(String name) {
    if (ThreadLocalRandom.current().nextLong(maxEntries) != 0) {
      return;
    }
    try {
      Tenant tenant = tenant(name);
      rotate(new TenantMutation.RotateCipherKey(tenant.number(), name, tenant.cipherEpoch() + 1),
          UUID.randomUUID().toString(), Instant.now().plus(INLINE_ROTATION_TIMEOUT), _ -> self);
      LOG.info("rotated the cipher key of tenant {} to limit its number of encryptions", tenant.number());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (Exception e) {
      LOG.warn("automatic cipher key rotation failed: {}", e.getMessage());
    }
  }

  private static Failure concurrentRotationFailure(int epoch) {
    return Failure.of(ErrorCode.ENTITY_EXISTS,
        "a concurrent request already rotated this cipher key to epoch " + Integer.toUnsignedString(epoch));
  }

  private long start(String name, String requestId, Instant deadline, ViewAuthorizer permissions) throws Exception {
    Tenant tenant = tenant(name);
    int epoch = tenant.keyEpoch() + 1;
    try {
      return rotate(new TenantMutation.RotateTenantKey(tenant.number(), name, epoch), requestId, deadline, permissions);
    } catch (RefusedException e) {
      throw e.refusal() instanceof Refusal.NothingNew ? inProgressFailure(tenant) : e;
    }
  }

  private Tenant tenant(String name) throws Failure {
    int number = store.tenants().number(name)
        .orElseThrow(() -> Failure.of(ErrorCode.API_NOT_FOUND, "there is no such tenant"));
    return Objects.requireNonNull(store.state().tenants().get(number));
  }

  /** The epoch that this mutation made current, in this node's view; a retried request gets the original epoch. */
  private long rotate(Mutation mutation, String requestId, Instant deadline, ViewAuthorizer permissions)
      throws Exception {
    long sequence = writer.write(requestId, List.of(mutation), deadline,
        view -> new LogWriter.Authorized(SYSTEM, permissions.authorize(view))).sequence();
    store.log().await(sequence).get();
    return Integer.toUnsignedLong(switch (store.log().requireEntry(sequence).event()) {
      case TenantEvent.TenantKeyRotated e -> e.epoch();
      case TenantEvent.CipherKeyRotated e -> e.epoch();
      default -> throw new IllegalStateException("entry " + sequence + " is not a tenant key rotation");
    });
  }

  private static Failure inProgressFailure(Tenant tenant) {
    return Failure.of(ErrorCode.ENTITY_EXISTS,
        "the previous rotation has not finished: the tenant's data is still being re-encrypted with key epoch "
            + Integer.toUnsignedString(tenant.keyEpoch()));
  }

  /**
   * Takes the leader's next step for each tenant that has one, and starts due rotations one tenant at a time. A stuck
   * tenant does not block others.
   */
  public void step() throws InterruptedException {
    boolean advanced = false;
    for (Tenant tenant : store.tenantRotation().reencryptingTenants()) {
      advanced |= attempt("re-encrypting the data of tenant " + tenant.number(),
          () -> writer.submitControlEntry(
              () -> store.tenantRotation().proposeReencrypt(tenant.number(), self, BYTES_PER_STEP).orElseThrow(),
              Instant.now().plus(STEP_TIMEOUT)));
    }
    for (Tenant tenant : store.tenantRotation().tenantsWithUnusedKeys()) {
      attempt("removing the old key of tenant " + tenant.number(),
          () -> writer.submitControlEntry(
              () -> store.tenantRotation().proposeRetirement(tenant.number(), self).orElseThrow(),
              Instant.now().plus(STEP_TIMEOUT)));
    }
    if (!advanced) {
      attempt("scheduled tenant key rotation", this::startWhenDue);
    }
  }

  private @Nullable Object startWhenDue() throws Exception {
    Tenant tenant = store.tenantRotation().nextTenant(lastChecked);
    lastChecked = tenant.number();
    if (tenant.isReencrypting() || tenant.isSealedOrErased()
        || tenant.hasTenantHeldKey() && !store.keys().hasTenantHeldKey(tenant.number())) {
      return null;
    }
    Optional<String> name = store.tenants().name(tenant.number());
    Optional<String> reason = rotationReason(tenant);
    if (name.isPresent() && reason.isPresent()) {
      if (predatesTenantHeldKey(tenant)) {
        // The request that moved the keys may have ended before rotating the cipher key; an extra rotation is harmless.
        replaceCipherKey(tenant, name.get());
      }
      replaceTenantKey(name.get());
      LOG.warn("rotating the key of tenant {} because it {}", tenant.number(), reason.get());
    }
    return null;
  }

  /** Rotates a cipher key with this node as the actor. */
  public void replaceCipherKey(Tenant tenant, String name) throws Exception {
    rotate(new TenantMutation.RotateCipherKey(tenant.number(), name, tenant.cipherEpoch() + 1),
        UUID.randomUUID().toString(), Instant.now().plus(STEP_TIMEOUT), _ -> self);
  }

  /** Rotates a tenant key with this node as the actor. */
  public void replaceTenantKey(String name) throws Exception {
    start(name, UUID.randomUUID().toString(), Instant.now().plus(STEP_TIMEOUT), _ -> self);
  }

  private Optional<String> rotationReason(Tenant tenant) {
    if (predatesTenantHeldKey(tenant)) {
      return Optional.of("predates the tenant-held key and was protected only by the root key");
    }
    if (store.state().sequence() - Math.max(tenant.rotationSequence(), tenant.firstSequence()) >= maxEntries) {
      return Optional.of("has been in use for " + maxEntries + " log entries");
    }
    return !interval.isZero()
        && Clocks.nanos(clock) - store.tenantRotation().currentKeyCreationTime(tenant) >= interval.toNanos()
            ? Optional.of("is older than " + interval)
            : Optional.empty();
  }

  private static boolean predatesTenantHeldKey(Tenant tenant) {
    return tenant.hasTenantHeldKey() && tenant.rotationSequence() < tenant.lifecycle().heldKeyShares().switchSequence();
  }

  /** Returns whether the step succeeded. */
  private boolean attempt(String stepName, Callable<@Nullable Object> step) throws InterruptedException {
    try {
      step.call();
      return true;
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      warning.warn(stepName + " failed and will be retried: " + e.getMessage());
      return false;
    }
  }

  /** Authorizes again on each view. */
  @FunctionalInterface
  private interface ViewAuthorizer {
    Caller authorize(LogState view) throws Exception;
  }
}
