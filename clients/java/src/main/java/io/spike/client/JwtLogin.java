package io.spike.client;

import io.spike.api.LoginRequest;
import java.nio.file.Path;
import java.time.InstantSource;

/**
 * Keeps a long-running program logged in with a JWT from a file, such as a projected Kubernetes service account token. The file is
 * read for every login.
 *
 * <p>The first call logs in. A call in the last third of the token's lifetime starts a new login in the background and uses the old
 * token, so calls wait for a login only if there is no valid token. They then fail with the login's {@link SpikeException}.
 */
public final class JwtLogin implements TokenSource, AutoCloseable {

  private final SpikeClient client;
  private final TokenCache cache;

  JwtLogin(ClientSettings settings, String tenant, String issuer, String role, Path file, InstantSource clock) {
    this.client = SpikeClient.open(settings.withToken(NONE));
    this.cache = new TokenCache(
        () -> client.login(new LoginRequest(tenant, issuer, role, CredentialFile.read(file, "JWT"))), clock);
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
    return cache.token();
  }

  @Override
  public void invalidate(String rejected) {
    cache.invalidate(rejected);
  }

  /** Closes its connections. The current token is not revoked; {@link SpikeClient#logout} does that. */
  @Override
  public void close() {
    client.close();
  }
}
