package io.spike.identity.dev;

import io.spike.identity.PeerRefusedException;
import io.spike.identity.SpiffeId;
import java.security.KeyPair;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A certificate authority for development and tests: one trust domain, short-lived X.509-SVIDs and JWT-SVIDs, rotation
 * with overlap. It lives in memory only. Thread-safe.
 */
public final class DevAuthority {

  /** Go SPIKE's default trust domain. */
  public static final String DEFAULT_TRUST_DOMAIN = "spike.ist";

  private static final Duration MIN_SVID_LIFETIME = Duration.ofSeconds(1);

  private final String trustDomain;
  private final Duration svidLife;
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
  private final ScheduledThreadPoolExecutor scheduler;
  private volatile Signers signers;

  /** All authorities in the bundle, newest first. The first signs, or the second while the first is only prepared. */
  private record Signers(List<X509Authority> x509, List<JwtAuthority> jwt, boolean prepared) {

    private int signerIndex() {
      return prepared ? 1 : 0;
    }
  }

  private DevAuthority(String trustDomain, Duration svidLife) {
    this.trustDomain = trustDomain;
    this.svidLife = svidLife;
    this.signers = new Signers(List.of(X509Authority.create(trustDomain)), List.of(JwtAuthority.create()), false);
    this.scheduler = new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("dev-authority").factory());
    scheduler.setKeepAliveTime(1, TimeUnit.SECONDS);
    scheduler.allowCoreThreadTimeOut(true);
    scheduler.setRemoveOnCancelPolicy(true);
  }

  /**
   * A fresh authority.
   *
   * @param trustDomain of every ID it signs
   * @param svidLife from issue to expiry, at least a second; renewal is due at half of it
   */
  public static DevAuthority create(String trustDomain, Duration svidLife) {
    if (!SpiffeId.isTrustDomain(trustDomain)) {
      throw new IllegalArgumentException(
          "trust domain '" + trustDomain + "' must be 1 to 255 characters from [a-z0-9._-]");
    }
    if (svidLife.compareTo(MIN_SVID_LIFETIME) < 0) {
      throw new IllegalArgumentException(
          "SVID lifetime " + svidLife + " is shorter than the minimum of " + MIN_SVID_LIFETIME);
    }
    return new DevAuthority(trustDomain, svidLife);
  }

  /** The trust domain of every ID this signs. */
  public String trustDomain() {
    return trustDomain;
  }

  /** From issue to expiry. */
  public Duration svidLife() {
    return svidLife;
  }

  /** Signs a fresh key for {@code id}; refuses other trust domains with {@link IllegalArgumentException}. */
  public IssuedSvid issue(SpiffeId id) {
    return issue(id, X509Authority.defaultDnsNames(id));
  }

  /** The same for a server with these host names. */
  public IssuedSvid issue(SpiffeId id, List<String> dnsNames) {
    requireOwnTrustDomain(id);
    KeyPair keys = X509Authority.newKeys();
    Signers currentSigners = signers;
    X509Certificate leaf = currentSigners.x509.get(currentSigners.signerIndex()).sign(id, dnsNames, keys.getPublic(),
        svidLife);
    return new IssuedSvid(id, List.of(leaf), keys.getPrivate());
  }

  /** A JWT-SVID in compact form; refuses other trust domains with {@link IllegalArgumentException}. */
  public String issueJwt(SpiffeId id, List<String> audience) {
    requireOwnTrustDomain(id);
    Signers currentSigners = signers;
    return currentSigners.jwt.get(currentSigners.signerIndex()).sign(id, audience, svidLife);
  }

  /** The subject of a JWT-SVID from this authority, if it is for this audience and has not expired. */
  SpiffeId jwtPeer(String svid, String audience) throws PeerRefusedException {
    for (JwtAuthority signer : signers.jwt) {
      Optional<SpiffeId> id = signer.subject(svid, audience);
      if (id.isPresent()) {
        return id.get();
      }
    }
    throw new PeerRefusedException("the JWT-SVID is invalid");
  }

  private void requireOwnTrustDomain(SpiffeId id) {
    if (!id.trustDomain().equals(trustDomain)) {
      throw new IllegalArgumentException(id + " is not in the development trust domain " + trustDomain);
    }
  }

  /** The X.509 bundle, newest authority first. */
  public List<X509Certificate> x509Bundle() {
    return signers.x509.stream().map(X509Authority::certificate).toList();
  }

  /** The JWT bundle, as a JWK set in JSON. */
  public String jwtBundle() {
    return JwtAuthority.keySet(signers.jwt);
  }

  /** An identity in memory that renews itself at half life, without any socket; close it after use. */
  public DevSvidSource svidSource(SpiffeId id) {
    return new DevSvidSource(this, id);
  }

  /** Makes all sources and servers of this authority issue new SVIDs now. */
  public void rotateSvids() {
    for (Runnable listener : listeners) {
      listener.run();
    }
  }

  /**
   * Adds the next authority to the bundle without signing with it, as SPIRE does, so that peers know it before they see
   * its first certificate.
   */
  public void prepareAuthority() {
    advanceAuthority(true);
  }

  /**
   * Signs with the prepared authority from now on, or else with a new one that peers may not know yet. Old authorities
   * stay in the bundle until {@link #retireOldAuthorities()}.
   */
  public void rotateAuthority() {
    advanceAuthority(false);
  }

  private void advanceAuthority(boolean prepared) {
    synchronized (this) {
      signers = signers.prepared
          ? new Signers(signers.x509, signers.jwt, prepared)
          : new Signers(prepend(X509Authority.create(trustDomain), signers.x509),
              prepend(JwtAuthority.create(), signers.jwt), prepared);
    }
    rotateSvids();
  }

  /** Removes all but the newest authority from the bundle; SVIDs signed by older ones are then rejected. */
  public void retireOldAuthorities() {
    synchronized (this) {
      signers = new Signers(List.of(signers.x509.getFirst()), List.of(signers.jwt.getFirst()), false);
    }
    rotateSvids();
  }

  private static <T> List<T> prepend(T first, List<T> rest) {
    return Stream.concat(Stream.of(first), rest.stream()).toList();
  }

  void onRotation(Runnable listener) {
    listeners.add(listener);
  }

  void removeListener(Runnable listener) {
    listeners.remove(listener);
  }

  /** Runs {@code renewal} once after half a lifetime, up to a tenth earlier. */
  ScheduledFuture<?> scheduleAtHalfLife(Runnable renewal) {
    long half = svidLife.toMillis() / 2;
    return scheduler.schedule(renewal, half - ThreadLocalRandom.current().nextLong(half / 10 + 1),
        TimeUnit.MILLISECONDS);
  }

  /** The renewal thread. */
  ScheduledThreadPoolExecutor scheduler() {
    return scheduler;
  }
}
