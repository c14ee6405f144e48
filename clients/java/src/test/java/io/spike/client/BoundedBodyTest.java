package io.spike.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.SubmissionPublisher;
import org.junit.jupiter.api.Test;

class BoundedBodyTest {

  private static CompletableFuture<byte[]> receiveNineBytes(long maxBytes) {
    BodySubscriber<byte[]> body = new BoundedBody(maxBytes);
    try (SubmissionPublisher<List<ByteBuffer>> response = new SubmissionPublisher<>(Runnable::run, 8)) {
      response.subscribe(body);
      for (int i = 0; i < 3; i++) {
        response.submit(List.of(ByteBuffer.allocate(1), ByteBuffer.allocate(2)));
      }
    }
    return body.getBody().toCompletableFuture();
  }

  @Test
  void bodyAboveLimitFails() {
    assertThat(receiveNineBytes(9).resultNow()).hasSize(9);
    assertThat(receiveNineBytes(8).exceptionNow()).hasMessage("the response is larger than 8 bytes");
  }
}
