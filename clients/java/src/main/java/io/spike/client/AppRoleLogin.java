package io.spike.client;

import io.spike.api.AppRoleLoginRequest;
import io.spike.api.LoginAnswer;
import io.spike.api.Reason;
import io.spike.api.endpoint.AuthEndpoints;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a long-running program logged in with an AppRole role ID and a secret ID from a file. The file is read for every login.
 *
 * <p>The first call logs in. Because a login may use up the secret ID, the token is then renewed in the background, even while the
 * program makes no calls. Another login follows only if the token has expired, was revoked or cannot be extended. Calls wait only if
 * there is no valid token, and then fail with the login's {@link SpikeException}.
 */
public final class AppRoleLogin implements TokenSource, AutoCloseable {

  /** Polling follows the wall clock, which one long sleep would not after the machine was suspended. */
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

  private final String tenant;
  private final String issuer;
  private final String roleId;
  private final Path file;
  private final InstantSource clock;
  private final SpikeClient client;
  private final TokenCache cache;
  private final Thread timer;
  /** The current token, until it is known that renewing it is futile. */
  private volatile @Nullable LoginAnswer renewable;

  AppRoleLogin(ClientSettings settings, String tenant, String issuer, String roleId, Path file, InstantSource clock) {
    this.tenant = tenant;
    this.issuer = issuer;
    this.roleId = roleId;
    this.file = file;
    this.clock = clock;
    this.client = SpikeClient.open(settings.withToken(this::renewableToken));
    this.cache = new TokenCache(this::renewOrLogIn, clock);
    this.timer = Thread.ofVirtual().name("spike-renew").start(this::refreshUntilClosed);
  }

  /**
   * Creates a source without logging in yet.
   *
   * @param settings for the token listener
   * @param tenant the tenant that owns the issuer; empty for a system issuer
   */
  public static AppRoleLogin open(ClientSettings settings, String tenant, String issuer, String roleId,
      Path secretIdFile) {
    return new AppRoleLogin(settings, tenant, issuer, roleId, secretIdFile, InstantSource.system());
  }

  @Override
  public String token() {
    return cache.token();
  }

  @Override
  public void invalidate(String rejected) {
    cache.invalidate(rejected);
  }

  private String renewableToken() {
    LoginAnswer current = renewable;
    return current == null ? "" : current.token();
  }

  private void refreshUntilClosed() {
    try {
      while (true) {
        Thread.sleep(CHECK_INTERVAL);
        cache.refreshIfDue();
      }
    } catch (InterruptedException ignored) {
      Thread.currentThread().interrupt();
    }
  }

  /** Tries even a token that seems to have expired: a renewal whose response was lost may have extended it. */
  private LoginAnswer renewOrLogIn() {
    LoginAnswer current = renewable;
    LoginAnswer next = current == null ? null : renew(current);
    if (next == null) {
      renewable = null;
      next = client.call(AuthEndpoints.APP_ROLE_LOGIN,
          new AppRoleLoginRequest(tenant, issuer, roleId, CredentialFile.read(file, "secret ID")));
    }
    renewable = next;
    return next;
  }

  /** Returns null if only a login can help, and throws if a later renewal may succeed. */
  private @Nullable LoginAnswer renew(LoginAnswer current) {
    try {
      Instant expires = client.call(AuthEndpoints.RENEW_TOKEN).expires();
      return expires.isAfter(current.expires())
          ? new LoginAnswer(current.token(), current.spiffeId(), expires, null)
          : null;
    } catch (SpikeException e) {
      // The request is invalid for a batch token.
      if (e.kind() == SpikeException.Kind.DENIED || e.kind() == SpikeException.Kind.INVALID)
        return null;
      // A renewal is a write, and most logins are not.
      boolean refusesWrites = e.kind() == SpikeException.Kind.QUOTA || e.reason() == Reason.FROZEN;
      if (refusesWrites && !clock.instant().isBefore(current.expires()))
        return null;
      throw e;
    }
  }

  /** Stops renewing, and closes its connections. The current token is not revoked; {@link SpikeClient#logout} does that. */
  @Override
  public void close() {
    timer.interrupt();
    client.close();
  }
}
