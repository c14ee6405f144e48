package io.spike.nexus.call;

import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.access.TenantClosedException;
import io.spike.store.tenant.Tenant;
import java.time.Duration;
import java.time.Instant;

/**
 * One request on its way through a service, whichever face it came by. Only what judged its caller makes one, so that no service
 * does anything for somebody who was not asked for. For one thread at a time.
 */
public final class Call {

  /** How long a request may take: SPIKE's Go clients wait ten seconds for the first byte of an answer. */
  public static final Duration TIME_LIMIT = Duration.ofSeconds(9);

  private final Permissions rights;
  private final String requestId;
  private final ReadMode mode;
  private final Rates rates;
  private final Denials denials;
  private boolean counted;
  private Instant deadline;
  private boolean opensNames;
  private boolean onRecord;
  private long version;
  private String rule = "";
  private String giver = "";

  /** Counts requests of tenants. */
  @FunctionalInterface
  public interface Rates {
    /** Takes one request of {@code tenant}, or throws where that sends more than it may. */
    void take(Tenant tenant) throws Failure;
  }

  /** Puts on record what was denied while an answer was under way. */
  @FunctionalInterface
  public interface Denials {
    /** Returns once it is; throws when it cannot be, and then the caller must not be told. */
    void record(DeniedException denial) throws Exception;
  }

  /**
   * A call that begins.
   *
   * @param rights who asks for what, to be judged on the view that the answer comes from
   * @param requestId under which it takes effect once: as the client sent it, or one of the node's own
   * @param mode how a read wants to be answered; of no meaning for a write
   * @param deadline when the client will have gone
   * @param rates for a request of which only its service finds out that it is a tenant's
   * @param denials for an answer that ends with one
   */
  public Call(Permissions rights, String requestId, ReadMode mode, Instant deadline, Rates rates, Denials denials) {
    this.rates = rates;
    this.denials = denials;
    this.rights = rights;
    this.requestId = requestId;
    this.mode = mode;
    this.deadline = deadline;
  }

  /** The same where no tenant is limited, and no answer goes on. */
  public Call(Permissions rights, String requestId, ReadMode mode, Instant deadline) {
    this(rights, requestId, mode, deadline, _ -> {}, denial -> {
      throw denial;
    });
  }

  /** When the client of a request will have gone whose body has only now arrived. */
  public static Instant deadlineFromNow() {
    return Instant.now().plus(TIME_LIMIT);
  }

  /** Who asks for what, to be judged on the view that the answer comes from. */
  public Permissions rights() {
    return rights;
  }

  /** Who asks. */
  public Principal principal() {
    return rights.access().principal();
  }

  /** Under which it takes effect once. */
  public String requestId() {
    return requestId;
  }

  /** How a read wants to be answered. */
  public ReadMode mode() {
    return mode;
  }

  /** When the client will have gone. */
  public Instant deadline() {
    return deadline;
  }

  /** The client has sent all of its body only now, and waits from here on. */
  public void bodyHasArrived() {
    deadline = deadlineFromNow();
  }

  /** It is a request of {@code tenant} after all, which must serve, and counts it once. */
  public void asks(Tenant tenant) throws TenantClosedException, Failure {
    TenantClosedException.requireServing(tenant.state());
    if (!counted) {
      rates.take(tenant);
      counted = true;
    }
  }

  /** What went on being answered is denied from here on. Returns once that is on record. */
  public void endsWith(DeniedException denial) throws Exception {
    denials.record(denial);
  }

  /** Names in the log are opened for it, so that the log must tell of its answer. */
  public void opensNames() {
    opensNames = true;
  }

  /** Whether names in the log were opened for it. */
  public boolean hasOpenedNames() {
    return opensNames;
  }

  /** An entry of the log tells who had this done: the answer needs no other record. */
  public void isDoneByEntry() {
    onRecord = true;
  }

  /** Whether an entry of the log tells who had it done. */
  public boolean hasEntry() {
    return onRecord;
  }

  /** It is given the values of this version of the secret that it asks for. */
  public void reads(long ofVersion) {
    version = ofVersion;
  }

  /** The version of which it is given the values, 0 for none. */
  public long version() {
    return version;
  }

  /**
   * Anybody may ask for it, and it is given something by {@code by}, a role or a policy: the first one counts.
   *
   * @param tenant name of the one whose it is, empty for the system tenant
   */
  public void isGivenBy(String by, String tenant) {
    if (rule.isEmpty()) {
      rule = by;
      giver = tenant;
    }
  }

  /** Rights have changed under its answer, which begins anew: nothing was given yet. */
  public void beginsAnew() {
    rule = "";
    giver = "";
  }

  /** The role or policy by which it is given anything; empty where what allowed the call itself says that. */
  public String givenBy() {
    return rule;
  }

  /** Name of the tenant that what it is given is of; empty for the system tenant, and where {@link #givenBy} is. */
  public String giver() {
    return giver;
  }
}
