package io.spike.client;

import io.spike.api.LoginAnswer;
import io.spike.api.LoginRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a long-running program logged in with a JWT from a file, such as a projected Kubernetes service account token. The file is
 * read for every login.
 *
 * <p>The first call logs in. A call in the last third of the token's lifetime starts a new login in the background and uses the old
 * token, so calls wait for a login only if there is no valid token. They then fail with the login's {@link SpikeException}.
 */
public final class JwtLogin implements TokenSource, AutoCloseable {

  /** Also the shortest assumed lifetime, so that a skewed clock does not cause a login for every call. */
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

  private final SpikeClient client;
  private final String tenant;
  private final String issuer;
  private final String role;
  private final Path file;
  private final InstantSource clock;

  // Guarded by this.
  private String token = "";
  private Instant refreshAt = Instant.MIN;
  private Instant expiresAt = Instant.MIN;
  private @Nullable CompletableFuture<String> pendingLogin;

  JwtLogin(ClientSettings settings, String tenant, String issuer, String role, Path file, InstantSource clock) {
    this.client = SpikeClient.open(settings.withToken(NONE));
    this.tenant = tenant;
    this.issuer = issuer;
    this.role = role;
    this.file = file;
    this.clock = clock;
  }

  /**
   * Creates a source without logging in yet.
   *
   * @param settings for the token listener
   * @param tenant the tenant that owns the issuer; empty for a system issuer
   * @param role empty for {@code default}
   */
  public static JwtLogin open(ClientSettings settings, String tenant, String issuer, String role, Path jwtFile) {
    return new JwtLogin(settings, tenant, issuer, role, jwtFile, InstantSource.system());
  }

  @Override
  public String token() {
    CompletableFuture<String> login;
    synchronized (this) {
      Instant now = clock.instant();
      if (now.isBefore(expiresAt)) {
        if (!now.isBefore(refreshAt)) {
          var unused = sharedLogin();
        }
        return token;
      }
      login = sharedLogin();
    }
    try {
      return login.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw SpikeException.unavailable("the thread was interrupted during login", e);
    }
  }

  @Override
  public synchronized void invalidate(String rejected) {
    if (rejected.equals(token))
      expiresAt = Instant.MIN;
  }

  /** Concurrent callers share one login, so that they all fail after one timeout instead of one after another. */
  private synchronized CompletableFuture<String> sharedLogin() {
    if (pendingLogin == null || pendingLogin.isDone())
      pendingLogin = CompletableFuture.supplyAsync(this::login, Thread.ofVirtual().name("spike-login")::start);
    return pendingLogin;
  }

  private String login() {
    LoginAnswer response;
    try {
      response = client.login(new LoginRequest(tenant, issuer, role, readJwt()));
    } catch (SpikeException e) {
      synchronized (this) {
        refreshAt = clock.instant().plus(RETRY_INTERVAL);
      }
      throw e;
    }
    synchronized (this) {
      Instant now = clock.instant();
      Instant earliest = now.plus(RETRY_INTERVAL);
      token = response.token();
      expiresAt = response.expires().isAfter(earliest) ? response.expires() : earliest;
      refreshAt = expiresAt.minus(Duration.between(now, expiresAt).dividedBy(3));
      pendingLogin = null;
      return token;
    }
  }

  private String readJwt() {
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw SpikeException
          .unavailable("the JWT file '" + file + "' cannot be read (" + e.getClass().getSimpleName() + ")", e);
    }
  }

  /** Closes its connections. The current token is not revoked; {@link SpikeClient#logout} does that. */
  @Override
  public void close() {
    client.close();
  }
}
