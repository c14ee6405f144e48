package io.spike.nexus.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.time.Instant;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.content.AsyncContent;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.Test;

class StreamingBodyTest {

  private static final int CHUNK = 1000;

  /** A client that sends the next chunk once the previous one is released. */
  private static final class Endless implements Content.Source {
    private int sent;
    private boolean held;

    @Override
    public Content.Chunk read() {
      assertThat(held).as("bytes are held while more are read").isFalse();
      held = true;
      sent += CHUNK;
      return Content.Chunk.from(ByteBuffer.allocate(CHUNK), false, () -> held = false);
    }

    @Override
    public void demand(Runnable demandCallback) {
      throw new AssertionError("there is always more");
    }

    @Override
    public void fail(Throwable failure) {
      throw new AssertionError(failure);
    }
  }

  @Test
  void discardingBodyReleasesBuffersAndStopsAtByteLimit() throws Exception {
    Endless client = new Endless();
    new StreamingBody(client, -1, Instant.MAX).discard(10 * CHUNK);
    assertThat(client.sent).isEqualTo(10 * CHUNK);
    assertThat(client.held).isFalse();
  }

  @Test
  void stalledBodyTimesOutAtDeadline() {
    AsyncContent silent = new AsyncContent();
    silent.write(false, ByteBuffer.allocate(CHUNK), Callback.NOOP);
    StreamingBody body = new StreamingBody(silent, -1, Instant.now());
    assertThatThrownBy(() -> body.discard(Long.MAX_VALUE)).isInstanceOf(UnreadBodyException.class)
        .hasMessage("timed out reading the request body");
  }
}
