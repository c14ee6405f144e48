package io.spike.nexus.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.testkit.BoundarySizes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ResponseWriterTest {

  private static final int MIB = 1 << 20;

  private Instant now = Instant.EPOCH;
  private long sent;

  /** A client that takes {@code perMebibyte} for each mebibyte. */
  private OutputStream client(Duration perMebibyte) {
    return new OutputStream() {
      @Override
      public void write(int b) {
        throw new AssertionError("byte by byte");
      }

      @Override
      public void write(byte[] bytes, int offset, int length) {
        sent += length;
        now = now.plus(perMebibyte.multipliedBy(length).dividedBy(MIB));
      }
    };
  }

  @Test
  void steadyClientReceivesLongResponseInFull() throws Exception {
    ResponseWriter.copy(new ByteArrayInputStream(new byte[100 * MIB]), client(Duration.ofSeconds(50)), () -> now);
    assertThat(sent).isEqualTo(100 * MIB);
    assertThat(now).isAfter(Instant.EPOCH.plus(Duration.ofHours(1)));
  }

  @Test
  void verySlowClientIsCutOff() {
    assertThatThrownBy(() -> ResponseWriter.copy(new ByteArrayInputStream(new byte[100 * MIB]),
        client(Duration.ofMinutes(5)), () -> now)).isInstanceOf(IOException.class);
    assertThat(now).isBefore(Instant.EPOCH.plus(Duration.ofMinutes(16)));
  }

  @Test
  void timeWaitingForResponseDataDoesNotCountTowardSlowClientTimeout() throws Exception {
    InputStream slowSource = new InputStream() {
      private int left = 10;

      @Override
      public int read() {
        now = now.plus(Duration.ofMinutes(10));
        return left-- > 0 ? 'x' : -1;
      }

      @Override
      public int read(byte[] into, int offset, int length) {
        int next = read();
        into[offset] = (byte) next;
        return next < 0 ? -1 : 1;
      }
    };
    ResponseWriter.copy(slowSource, client(Duration.ofSeconds(1)), () -> now);
    assertThat(sent).isEqualTo(10);
  }

  @Test
  void sizesAroundChunkLimitArriveIntact() throws Exception {
    for (int size : BoundarySizes.around(1, 32 * 1024, MIB)) {
      ByteArrayOutputStream received = new ByteArrayOutputStream();
      ResponseWriter.copy(new ByteArrayInputStream(BoundarySizes.bytes(size)), received, () -> now);
      assertThat(received.toByteArray()).isEqualTo(BoundarySizes.bytes(size));
    }
  }
}
