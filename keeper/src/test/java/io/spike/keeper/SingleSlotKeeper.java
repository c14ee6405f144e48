package io.spike.keeper;

import io.spike.api.ContributeRequest;
import io.spike.api.EmptyAnswer;
import io.spike.api.ErrorCode;
import io.spike.api.Routes;
import io.spike.api.ShardAnswer;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.EmptyCodecs;
import io.spike.identity.http.MtlsRequest;
import io.spike.identity.http.MtlsServer;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/** Behaves like SPIKE's Keeper: ignores root epochs and keeps only the last shard. */
final class SingleSlotKeeper implements AutoCloseable {

  private final AtomicReference<byte @Nullable []> slot = new AtomicReference<>();
  private final MtlsServer server;
  private volatile boolean unavailable;

  SingleSlotKeeper(KeeperFixture fixture) throws IOException {
    var settings = MtlsServer.Settings.of("keeper", KeeperFixture.loopback(0), fixture.identity("/spike/keeper"),
        _ -> true, 1 << 16);
    this.server = MtlsServer.start(settings, new Handler.Abstract() {
      @Override
      public boolean handle(Request request, Response response, Callback callback) throws Exception {
        if (unavailable) {
          Response.writeError(request, response, callback, HttpStatus.SERVICE_UNAVAILABLE_503);
          return true;
        }
        byte[] body = MtlsRequest.readBody(request);
        byte[] reply = Routes.KEEPER_SHARD.equals(request.getHttpURI().getPath())
            ? readShard(response)
            : storeShard(body);
        response.write(true, ByteBuffer.wrap(reply), callback);
        return true;
      }
    });
  }

  URI address() {
    return URI.create("https://127.0.0.1:" + server.port());
  }

  /** Simulates an outage. */
  void setUnavailable(boolean now) {
    unavailable = now;
  }

  /** Simulates a restart. */
  void clear() {
    slot.set(null);
  }

  private byte[] storeShard(byte[] body) throws Exception {
    slot.set(Codecs.of(ContributeRequest.class).decode(body).shard());
    return EmptyCodecs.ANSWER.encode(EmptyAnswer.OK);
  }

  private byte[] readShard(Response response) {
    byte[] shard = slot.get();
    if (shard != null) {
      return Codecs.of(ShardAnswer.class).encode(new ShardAnswer(shard.clone(), null));
    }
    response.setStatus(ErrorCode.API_BAD_REQUEST.status());
    return Codecs.of(ShardAnswer.class).encode(new ShardAnswer(null, ErrorCode.API_BAD_REQUEST));
  }

  @Override
  public void close() {
    server.close();
  }
}
