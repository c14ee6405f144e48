package io.spike.raft.ratis;

import io.spike.raft.model.RaftSettings;
import io.spike.raft.recovery.LogCheck;
import io.spike.raft.recovery.NodeDirectory;
import io.spike.store.files.DamagedException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Optional;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ExitUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops a Ratis server, working around its unwanted behavior. Stateless. */
public final class RatisServers {

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(20);
  private static final Logger LOG = LoggerFactory.getLogger(RatisServers.class);

  static {
    // Otherwise Ratis calls System.exit(1) when its port is taken.
    ExitUtils.disableSystemExit();
  }

  private RatisServers() {}

  /** Throws if the address cannot be bound; Ratis would notice late and try to exit the process. */
  public static void checkPort(RaftSettings settings) throws IOException {
    InetSocketAddress address = new InetSocketAddress(settings.bindHost(), settings.localMember().port());
    try (ServerSocket probe = new ServerSocket()) {
      probe.setReuseAddress(true);
      probe.bind(address);
    } catch (IOException e) {
      throw new IOException(
          "cannot listen on Raft address " + settings.bindHost() + ":" + settings.localMember().port() + ": "
              + e.getMessage(),
          e);
    }
  }

  /** Converts a Ratis startup failure into one sentence, which names the corrupt file if that is the cause. */
  public static IOException startFailure(RaftSettings settings, NodeDirectory directory, Throwable error) {
    Throwable cause = error;
    while (cause.getCause() != null && cause.getCause() != cause) {
      cause = cause.getCause();
    }
    try {
      Optional<String> logDamage = LogCheck.findDamage(directory.log());
      if (logDamage.isPresent()) {
        return new DamagedException(logDamage.get(), error);
      }
    } catch (IOException e) {
      error.addSuppressed(e);
    }
    return new IOException("cannot start Raft in " + settings.directory() + ": " + cause.getMessage(), error);
  }

  /**
   * Closes the server, also after a failed start, which leaves Ratis threads running. Waits at most {@link #CLOSE_TIMEOUT}
   * because Ratis 3.3.0 can deadlock (seen once): it holds the log's write lock while waiting for its cache eviction
   * thread, which may be about to take the same lock. Apply has stopped by then, and the rest ends with the process.
   */
  public static void closeQuietly(RaftServer server) {
    Thread closing = Thread.ofPlatform().daemon().name("ratis-close").start(() -> {
      try {
        server.close();
      } catch (IOException | RuntimeException e) {
        LOG.warn("Ratis did not close cleanly", e);
      }
    });
    try {
      if (!closing.join(CLOSE_TIMEOUT)) {
        LOG.warn("Ratis did not close within {}; its remaining threads will stop when the process exits",
            CLOSE_TIMEOUT);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
