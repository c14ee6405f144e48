package io.spike.keeper;

import io.spike.api.ErrorCode;
import io.spike.api.HealthAnswer;
import io.spike.api.NodeRole;
import io.spike.api.Routes;
import io.spike.api.VerifyAnswer;
import io.spike.api.VerifyRequest;
import io.spike.api.wire.Codecs;
import io.spike.identity.http.MtlsRequest;
import io.spike.identity.http.MtlsServer;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.DecryptionException;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/** A minimal Nexus for bootstrap tests. It adopts the first key from the Keepers that decrypts a verify request. */
final class FakeNexus implements AutoCloseable {

  /** How it responds to a verify request. */
  enum Behavior {
    NORMAL, NOT_READY, WRONG_HASH, OTHER_KEY
  }

  private final AtomicReference<@Nullable SecretBytes> key = new AtomicReference<>();
  private final ShardCollector collector;
  private final MtlsServer server;
  private volatile Behavior behavior = Behavior.NORMAL;
  private volatile boolean hasOtherKey;

  FakeNexus(KeeperFixture fixture, List<URI> keepers, int threshold) throws IOException {
    var source = fixture.nexus();
    this.collector = new ShardCollector(fixture.client(source, keepers), threshold, List::of);
    var settings = MtlsServer.Settings.of("nexus", KeeperFixture.loopback(0), source, _ -> true, 1 << 16);
    this.server = MtlsServer.start(settings, new Handler.Abstract() {
      @Override
      public boolean handle(Request request, Response response, Callback callback) throws Exception {
        byte[] body = Routes.HEALTH.equals(request.getHttpURI().getPath())
            ? health(response)
            : verify(Codecs.of(VerifyRequest.class).decode(MtlsRequest.readBody(request)), response);
        response.write(true, ByteBuffer.wrap(body), callback);
        return true;
      }
    });
  }

  URI address() {
    return URI.create("https://127.0.0.1:" + server.port());
  }

  void setBehavior(Behavior next) {
    behavior = next;
  }

  boolean isInitialized() {
    return hasOtherKey || key.get() != null;
  }

  private byte[] health(Response response) {
    response.setStatus(isInitialized() ? 200 : 501);
    return Codecs.of(HealthAnswer.class)
        .encode(new HealthAnswer(isInitialized(), false, false, NodeRole.LEADER, "nexus-1", null, "test"));
  }

  private synchronized byte[] verify(VerifyRequest request, Response response) throws Exception {
    if (behavior == Behavior.NOT_READY) {
      return failed(response, ErrorCode.STATE_NOT_READY);
    }
    if (behavior == Behavior.OTHER_KEY) {
      hasOtherKey = true;
      return failed(response, ErrorCode.API_INTERNAL_ERROR);
    }
    if (key.get() == null) {
      collector.collectOnce(candidate -> decrypt(candidate, request).isPresent()).ifPresent(key::set);
    }
    var own = key.get();
    var text = own == null ? Optional.<byte[]>empty() : decrypt(own, request);
    if (text.isEmpty()) {
      return failed(response, ErrorCode.API_INTERNAL_ERROR);
    }
    byte[] hashed = behavior == Behavior.WRONG_HASH ? new byte[1] : text.get();
    return Codecs.of(VerifyAnswer.class)
        .encode(new VerifyAnswer(HexFormat.of().formatHex(Crypto.sha256(hashed)), null));
  }

  private static Optional<byte[]> decrypt(SecretBytes candidate, VerifyRequest request) {
    var encrypted = ByteBuffer.allocate(1 << 10).put(request.nonce()).put(request.ciphertext()).flip();
    byte[] bytes = new byte[encrypted.remaining()];
    encrypted.get(bytes);
    try {
      return Optional.of(Crypto.decrypt(candidate, new byte[0], bytes, 0));
    } catch (DecryptionException _) {
      return Optional.empty();
    }
  }

  private static byte[] failed(Response response, ErrorCode code) {
    response.setStatus(code.status());
    return Codecs.of(VerifyAnswer.class).encode(new VerifyAnswer("", code));
  }

  @Override
  public void close() {
    server.close();
    collector.close();
  }
}
