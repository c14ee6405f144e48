package io.spike.spring;

import io.spike.client.AppRoleLogin;
import io.spike.client.ClientSettings;
import io.spike.client.TokenSource;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One AppRole login for all connections with the same addresses and credential, so that an application takes one use of its secret ID. The registry
 * is static, because imports, the application context and Spring Cloud's refreshes have no Spring scope in common.
 */
final class SharedAppRoleLogin {

  private static final long MAX_STARTUP_MINUTES = 15;
  private static final Map<Key, SharedAppRoleLogin> OPEN = new HashMap<>();

  private record Key(List<String> addresses, SpikeSettings.Login login) {}

  private final Key key;
  private final AppRoleLogin tokens;
  private final AtomicInteger connections = new AtomicInteger();

  private SharedAppRoleLogin(Key key, ClientSettings anonymous) {
    SpikeSettings.Login login = key.login();
    this.key = key;
    this.tokens = AppRoleLogin.open(anonymous, login.tenant(), login.issuer(), login.roleId(),
        Path.of(login.secretIdFile()));
  }

  static synchronized SharedAppRoleLogin acquire(SpikeSettings settings, ClientSettings anonymous) {
    SharedAppRoleLogin shared = OPEN.computeIfAbsent(new Key(settings.addresses(), settings.login()),
        key -> new SharedAppRoleLogin(key, anonymous));
    shared.connections.incrementAndGet();
    return shared;
  }

  TokenSource tokens() {
    return tokens;
  }

  void release() {
    connections.decrementAndGet();
    closeIfUnused();
  }

  /** Keeps the token for the application context, but not forever, because the application may fail to start. */
  void releaseAfterImport() {
    connections.decrementAndGet();
    CompletableFuture.delayedExecutor(MAX_STARTUP_MINUTES, TimeUnit.MINUTES).execute(this::closeIfUnused);
  }

  private void closeIfUnused() {
    if (removeIfUnused(this)) {
      tokens.close();
    }
  }

  private static synchronized boolean removeIfUnused(SharedAppRoleLogin shared) {
    return shared.connections.get() == 0 && OPEN.remove(shared.key, shared);
  }
}
