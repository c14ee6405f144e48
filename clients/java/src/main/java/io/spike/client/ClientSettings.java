package io.spike.client;

import io.spike.identity.HostTrust;
import io.spike.identity.Identity;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.TrustBundle;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Connection settings for a {@link SpikeClient}.
 *
 * @param addresses HTTPS URLs of any Nexus nodes (SPIKE's servers), tried in order until the leader is known
 * @param credentials an SVID or a token
 * @param isNexus accepts the SPIFFE IDs of Nexus; required because an SVID is not bound to a host name. Not used
 *     with a {@link HostTrust}
 * @param deadline the time limit for a call including retries, at most {@link CallOptions#MAX_DEADLINE}
 * @param attemptTimeout the timeout for one attempt at one address; it grows within a call whose attempts keep timing out
 * @param oneShot whether the SVID and the bundle never rotate, so that waiting cannot fix a rejected handshake
 * @param leaderFirst whether to prefer the leader once it is known; if false, only {@code addresses} are used, in
 *     order, for example to read from a nearby node. Ignored with a token
 * @param zone the caller's zone, whose nodes are preferred for reads without weakening consistency; empty for none
 * @param multiplexed whether requests to a node share a connection (HTTP/2) or each use their own (HTTP/1.1)
 */
public record ClientSettings(List<URI> addresses, Credentials credentials, Predicate<SpiffeId> isNexus,
    Duration deadline,
    Duration attemptTimeout, boolean oneShot, boolean leaderFirst, String zone, boolean multiplexed) {

  private static final Duration DEADLINE = Duration.ofSeconds(15);
  private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(4);

  /** Creates settings for mutual TLS. The client does not close {@code identity}. */
  public ClientSettings(List<URI> addresses, SvidSource identity, Predicate<SpiffeId> isNexus, Duration deadline,
      Duration attemptTimeout, boolean oneShot, boolean leaderFirst, String zone, boolean multiplexed) {
    this(addresses, new Credentials.Svid(identity), isNexus, deadline, attemptTimeout, oneShot, leaderFirst, zone,
        multiplexed);
  }

  /** Creates settings without a zone. */
  public ClientSettings(List<URI> addresses, SvidSource identity, Predicate<SpiffeId> isNexus, Duration deadline,
      Duration attemptTimeout, boolean oneShot, boolean leaderFirst, boolean multiplexed) {
    this(addresses, identity, isNexus, deadline, attemptTimeout, oneShot, leaderFirst, "", multiplexed);
  }

  /** Copies the address list. Throws {@link IllegalArgumentException} naming any invalid value. */
  public ClientSettings {
    addresses = addresses.stream().map(NodeSelector::validate).toList();
    if (addresses.isEmpty())
      throw new IllegalArgumentException("at least one Nexus address is required");
    CallOptions.checkDeadline(deadline);
    if (!attemptTimeout.isPositive())
      throw new IllegalArgumentException("the attempt timeout must be positive");
  }

  /** Settings for a long-running program whose {@code identity} rotates: 15 s per call and 4 s per attempt. */
  public static ClientSettings of(List<String> addresses, SvidSource identity, Predicate<SpiffeId> isNexus) {
    return new ClientSettings(parse(addresses), identity, isNexus, DEADLINE, ATTEMPT_TIMEOUT, false, true, true);
  }

  /** Settings for a short-lived command with a fixed identity. Uses HTTP/1.1, whose first request is faster. */
  public static ClientSettings of(List<URI> addresses, Identity identity, Predicate<SpiffeId> isNexus) {
    return new ClientSettings(addresses, new FixedIdentity(identity), isNexus, DEADLINE, ATTEMPT_TIMEOUT, true, true,
        false);
  }

  /**
   * Settings for a program without an SVID. They allow only {@link SpikeClient#login} until {@link #withToken} adds a token.
   *
   * @param addresses of token listeners, the ports on which nodes accept tokens instead of client certificates
   */
  public static ClientSettings of(List<String> addresses, TrustBundle bundle, Predicate<SpiffeId> isNexus) {
    return new ClientSettings(parse(addresses), new Credentials.Token(bundle, TokenSource.NONE), isNexus, DEADLINE,
        ATTEMPT_TIMEOUT, false, false, "", true);
  }

  /**
   * Like {@link #of(List, TrustBundle, Predicate)}, for token listeners that have an ordinary server certificate. They are
   * authenticated by the host names in {@code addresses}.
   */
  public static ClientSettings of(List<String> addresses, HostTrust trust) {
    return of(addresses, TrustBundle.of(trust), unused -> false);
  }

  /** Present if the nodes are authenticated by host name instead of by SPIFFE ID. */
  public Optional<HostTrust> hostTrust() {
    return credentials instanceof Credentials.Token token ? token.bundle().hostTrust() : Optional.empty();
  }

  /**
   * Returns a copy that authenticates with tokens from {@code source}, which the client does not close.
   *
   * @throws IllegalStateException if these settings use an SVID
   */
  public ClientSettings withToken(TokenSource source) {
    if (!(credentials instanceof Credentials.Token current))
      throw new IllegalStateException("these settings use an SVID; create them with a trust bundle to use a token");
    return new ClientSettings(addresses, new Credentials.Token(current.bundle(), source), isNexus, deadline,
        attemptTimeout, oneShot, leaderFirst, zone, multiplexed);
  }

  /**
   * Returns the client's SVID source.
   *
   * @throws IllegalStateException if these settings use a token
   */
  public SvidSource identity() {
    if (credentials instanceof Credentials.Svid svid)
      return svid.source();
    throw new IllegalStateException("these settings use a token, not an SVID");
  }

  /** Returns a copy for a short-lived command: it uses HTTP/1.1, and fails at once if all nodes reject the handshake. */
  public ClientSettings withOneShot() {
    return new ClientSettings(addresses, credentials, isNexus, deadline, attemptTimeout, true, leaderFirst, zone,
        false);
  }

  /** Returns a copy with the given call deadline. */
  public ClientSettings withDeadline(Duration limit) {
    return new ClientSettings(addresses, credentials, isNexus, limit, attemptTimeout, oneShot, leaderFirst, zone,
        multiplexed);
  }

  /** Returns a copy with the given attempt timeout. */
  public ClientSettings withAttemptTimeout(Duration limit) {
    return new ClientSettings(addresses, credentials, isNexus, deadline, limit, oneShot, leaderFirst, zone,
        multiplexed);
  }

  /** Returns a copy for a caller in the given zone, matched against each node's {@code SPIKE_NEXUS_ZONE}. */
  public ClientSettings withZone(String name) {
    return new ClientSettings(addresses, credentials, isNexus, deadline, attemptTimeout, oneShot, leaderFirst, name,
        multiplexed);
  }

  /** Returns a copy that uses only these addresses, in order, regardless of the leader. */
  public ClientSettings withOnly(List<URI> chosen) {
    return new ClientSettings(chosen, credentials, isNexus, deadline, attemptTimeout, oneShot, false, zone,
        multiplexed);
  }

  /** Returns a copy that uses a separate connection for each request in flight. */
  public ClientSettings withConnectionEach() {
    return new ClientSettings(addresses, credentials, isNexus, deadline, attemptTimeout, oneShot, leaderFirst, zone,
        false);
  }

  /** Parses addresses. Throws {@link IllegalArgumentException} naming any malformed one. */
  public static List<URI> parse(List<String> addresses) {
    return addresses.stream().map(NodeSelector::parse).toList();
  }
}
