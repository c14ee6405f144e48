package io.spike.spring;

import io.spike.client.ClientSettings;
import io.spike.client.JwtLogin;
import io.spike.client.SpikeClient;
import io.spike.client.TokenSource;
import io.spike.identity.HostTrust;
import io.spike.identity.IdentityUnavailableException;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SvidConfig;
import io.spike.identity.SvidSource;
import io.spike.identity.TrustBundle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** A client together with the source of its credential. */
final class SpikeConnection implements AutoCloseable {

  private final SpikeClient client;
  private final Runnable closeCredential;

  private SpikeConnection(ClientSettings settings, Runnable closeCredential) {
    this.client = SpikeClient.open(settings);
    this.closeCredential = closeCredential;
  }

  static SpikeConnection open(SpikeSettings settings) {
    return open(settings, SharedAppRoleLogin::release);
  }

  static SpikeConnection openForImport(SpikeSettings settings) {
    return open(settings, SharedAppRoleLogin::releaseAfterImport);
  }

  private static SpikeConnection open(SpikeSettings settings, Consumer<SharedAppRoleLogin> release) {
    try {
      return settings.usesToken() ? withToken(settings, release) : withSvid(settings);
    } catch (IdentityUnavailableException e) {
      throw new SpikeStartupException("This application has no SVID: " + e.getMessage() + ".",
          "Check SPIFFE_ENDPOINT_SOCKET and this workload's registration, or set spike.svid.* or spike.login.*.", e);
    } catch (IOException | IllegalArgumentException e) {
      throw new SpikeStartupException("SPIKE is not configured correctly: " + e.getMessage() + ".",
          "Correct the spike.* properties.", e);
    }
  }

  private static SpikeConnection withSvid(SpikeSettings settings) throws IdentityUnavailableException {
    SvidSource identity = SvidConfig.from(settings.svidVariables()).open(settings.timeout(), unused -> true);
    try {
      Roles roles = settings.roles(identity.current().id().trustDomain());
      return new SpikeConnection(
          ClientSettings.of(settings.addresses(), identity, roles::isNexus).withDeadline(settings.timeout()),
          identity::close);
    } catch (RuntimeException e) {
      identity.close();
      throw e;
    }
  }

  private static ClientSettings anonymousSettings(SpikeSettings settings) throws IOException {
    if (settings.caBundle().isEmpty()) {
      return ClientSettings.of(settings.addresses(),
          settings.serverCa().isEmpty() ? HostTrust.system() : HostTrust.load(Path.of(settings.serverCa())));
    }
    Path file = Path.of(settings.caBundle());
    Roles roles = settings.roles(TrustBundle.trustDomainOf(file).orElse(""));
    return ClientSettings.of(settings.addresses(),
        TrustBundle.load(roles.ids(Role.NEXUS).getFirst().trustDomain(), file), roles::isNexus);
  }

  private static SpikeConnection withToken(SpikeSettings settings, Consumer<SharedAppRoleLogin> release)
      throws IOException {
    ClientSettings anonymous = anonymousSettings(settings).withDeadline(settings.timeout());
    if (!settings.token().isEmpty()) {
      return new SpikeConnection(anonymous.withToken(TokenSource.of(settings.token())), () -> {});
    }
    SpikeSettings.Login login = settings.login();
    if (login.isAppRole()) {
      SharedAppRoleLogin shared = SharedAppRoleLogin.acquire(settings, anonymous);
      return new SpikeConnection(anonymous.withToken(shared.tokens()), () -> release.accept(shared));
    }
    JwtLogin tokens = JwtLogin.open(anonymous, login.tenant(), login.issuer(), login.role(), Path.of(login.jwtFile()));
    return new SpikeConnection(anonymous.withToken(tokens), tokens::close);
  }

  SpikeClient client() {
    return client;
  }

  @Override
  public void close() {
    client.close();
    closeCredential.run();
  }
}
