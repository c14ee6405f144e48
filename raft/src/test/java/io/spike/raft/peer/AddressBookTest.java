package io.spike.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.thirdparty.io.grpc.ConnectivityState;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.junit.jupiter.api.Test;

class AddressBookTest {

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final AtomicReference<String> address = new AtomicReference<>("");
  private final AtomicInteger lookups = new AtomicInteger();

  @Test
  void peerAddressChangeAffectsOnlyIdleGrpcChannels() throws Exception {
    Server before = server();
    Server after = server();
    int oldPort = before.getPort();
    address.set("127.0.0.1:" + oldPort);
    try (AddressBook book = new AddressBook(_ -> lookUp(), Duration.ofMillis(10))) {
      ManagedChannel channel = NettyChannelBuilder.forTarget(book.target("a", "unknown:1")).usePlaintext().build();
      try {
        await().until(() -> channel.getState(true) == ConnectivityState.READY);
        before.shutdown().awaitTermination();
        await().until(() -> channel.getState(false) == ConnectivityState.IDLE);
        // Like a deleted pod's address, the old one never responds.
        try (ServerSocket silent = new ServerSocket(oldPort, 8, LOOPBACK)) {
          moveTo(silent.getLocalPort());
          moveTo(after.getPort());
          await().until(() -> channel.getState(true) == ConnectivityState.READY);

          moveTo(silent.getLocalPort());
          assertThat(channel.getState(false)).isEqualTo(ConnectivityState.READY);
        }
      } finally {
        channel.shutdownNow();
      }
    } finally {
      before.shutdownNow();
      after.shutdownNow();
    }
  }

  private String lookUp() {
    lookups.incrementAndGet();
    return address.get();
  }

  /** Returns once a lookup of the new address has been delivered, which the start of the next one shows. */
  private void moveTo(int port) {
    address.set("127.0.0.1:" + port);
    int seen = lookups.get();
    await().until(() -> lookups.get() >= seen + 2);
  }

  private static Server server() throws IOException {
    return NettyServerBuilder.forAddress(new InetSocketAddress(LOOPBACK, 0)).build().start();
  }
}
