package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("faults")
class GracefulStopIT {

  @Test
  void requestInterruptedByShutdownReturns503(@TempDir Path data) throws Exception {
    byte[] head = "POST /v1/store/secrets HTTP/1.1\r\nHost: a\r\nContent-Length: 9\r\nExpect: 100-continue\r\n\r\n"
        .getBytes(UTF_8);
    try (TestCluster cluster = TestCluster.ready(data, 1);
        SSLSocket socket = cluster.client(0, TestCluster.SUPERUSER).sent(head)) {
      BufferedReader response = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
      // The node is now waiting for the body.
      assertThat(response.readLine()).startsWith("HTTP/1.1 100");
      assertThat(response.readLine()).isEmpty();

      cluster.stop(0);

      assertThat(response.readLine()).startsWith("HTTP/1.1 503");
    }
  }
}
