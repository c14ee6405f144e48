package io.spike.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.spike.api.Headers;
import io.spike.api.Routes;
import io.spike.api.SecretValues;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.wire.BadMessageException;
import io.spike.client.FakeNode.Reply;
import io.spike.identity.TrustBundle;
import io.spike.identity.dev.DevAuthority;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the client's other calls do to a cache whose watch reports nothing. */
@Timeout(30)
class SecretCacheTest {

  private static final DevAuthority AUTHORITY = DevAuthority.create("spike.ist", Duration.ofHours(1));
  private static final Reply DENIED = Reply.error(401, "access_unauthorized");

  private volatile Reply watchReply = Reply.endless("{\"confirmedMillis\":0}\n");
  private volatile Reply otherReply = Reply.ok("{}");
  private volatile String stored = "canary-1";
  private final FakeNode node = FakeNode.tokenListener(AUTHORITY, FakeNode.NEXUS, request -> {
    if (request.target().equals(Routes.WATCH_CACHE))
      return watchReply;
    return request.target().equals(SecretEndpoints.GET_SECRET.target())
        ? Reply.ok("{\"data\":{\"v\":\"" + stored + "\"}}").with(Headers.POSITION, "1.42")
        : otherReply;
  });
  private final SpikeClient client = SpikeClient.open(ClientSettings
      .of(List.of(node.address().toString()), TrustBundle.of("spike.ist", AUTHORITY.x509Bundle()),
          FakeNode.NEXUS::equals)
      .withToken(TokenSource.of("token")));
  private final SecretCache cache = client.openCache(CacheSettings.DEFAULT.withMaxStaleness(Duration.ofMinutes(5)));

  SecretCacheTest() throws IOException {}

  @AfterEach
  void close() {
    client.close();
    node.close();
  }

  private String get(String path) {
    try (SecretValues values = Objects.requireNonNull(cache.get(path))) {
      return Objects.requireNonNull(values.text("v"));
    }
  }

  @Test
  void ownWriteOrDenialRemovesOnlyThatSecret() {
    assertThat(List.of(get("written"), get("denied"), get("other"))).containsOnly("canary-1");
    stored = "canary-2";
    client.with(CallOptions.DEFAULT).put("written", SecretValues.none());
    otherReply = DENIED;
    assertThatThrownBy(() -> client.readJson("denied", 0)).isInstanceOf(SpikeException.class);
    assertThat(List.of(get("written"), get("denied"), get("other"))).containsExactly("canary-2", "canary-2",
        "canary-1");
    client.close();
    assertThatThrownBy(() -> cache.get("other")).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void logoutOrInvalidTokenOnAnyCallClearsCache() {
    assertThat(get("a")).isEqualTo("canary-1");
    stored = "canary-2";
    client.logout();
    assertThat(get("a")).isEqualTo("canary-2");
    stored = "canary-3";
    otherReply = DENIED.with(Headers.CAUSE, "invalid-token");
    assertThatThrownBy(client::whoAmI).isInstanceOf(SpikeException.class);
    assertThat(get("a")).isEqualTo("canary-3");
  }

  @Test
  void rejectedWatchClearsCache() {
    watchReply = Reply.error(400, "bad_request");
    assertThat(get("a")).isEqualTo("canary-1");
    stored = "canary-2";
    await().until(() -> get("a").equals("canary-2"));
  }

  @Test
  void everySecretWriteNamesItsPath() throws IllegalAccessException, BadMessageException {
    for (Field field : SecretEndpoints.class.getFields()) {
      if (field.get(null) instanceof Endpoint<?, ?> endpoint && !endpoint.isReadOnly()
          && !endpoint.equals(SecretEndpoints.BATCH)) {
        Object request = endpoint.requestCodec()
            .decode("{\"path\":\"a\",\"version\":1,\"data\":{}}".getBytes(StandardCharsets.UTF_8));
        assertThat(OpenCaches.secretPath(request)).as(field.getName()).isEqualTo("a");
      }
    }
  }
}
