package io.spike.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.cli.context.DevFile;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ControlServerTest {

  @TempDir
  private Path directory;

  @Test
  void requestAndResponseRoundTrip() throws Exception {
    try (ControlServer _ = ControlServer.start(socket(), (words, _) -> List.of(words, List.of("", "b c")))) {
      assertThat(ControlClient.requestOnce(cluster(), "one", "two words"))
          .containsExactly(List.of("one", "two words"), List.of("", "b c"));
    }
  }

  @Test
  void handlerErrorReachesClient() throws Exception {
    try (ControlServer _ = ControlServer.start(socket(), (words, _) -> {
      throw new DevException("unknown process '" + words.getFirst() + "'");
    })) {
      assertThatThrownBy(() -> ControlClient.requestOnce(cluster(), "nexus-9")).isInstanceOf(DevException.class)
          .hasMessage("unknown process 'nexus-9'");
    }
  }

  @Test
  void cleanupRunsWhenClientDisconnects() throws Exception {
    CountDownLatch cleanedUp = new CountDownLatch(1);
    try (ControlServer _ = ControlServer.start(socket(), (_, call) -> {
      call.onDisconnect(cleanedUp::countDown);
      return List.of();
    })) {
      try (ControlClient line = ControlClient.connect(cluster())) {
        line.request("as", "spiffe://spike.ist/x");
        assertThat(cleanedUp.getCount()).isEqualTo(1);
      }
      assertThat(cleanedUp.await(10, TimeUnit.SECONDS)).isTrue();
    }
  }

  @Test
  void errorNamesDirectoryWithoutRunningCluster() {
    assertThatThrownBy(() -> ControlClient.findRunningCluster(directory)).isInstanceOf(DevException.class)
        .hasMessage("no development cluster is running in " + directory
            + "; start one with 'spike dev', or name its directory with --data-dir");
  }

  @Test
  void findsRunningClusterFromSubdirectory() throws Exception {
    Path data = Files.createDirectory(directory.resolve(DevFile.DEFAULT_DIRECTORY));
    Path below = Files.createDirectories(directory.resolve("a").resolve("b"));
    cluster().write(data.resolve(DevFile.NAME));
    assertThat(DevFile.find(below)).isEmpty();
    try (ControlServer _ = ControlServer.start(socket(), (_, _) -> List.of())) {
      assertThat(DevFile.find(below)).contains(cluster());
    }
  }

  @Test
  void ignoresKilledClusterDespiteReusedPid() throws Exception {
    Path data = Files.createDirectory(directory.resolve(DevFile.DEFAULT_DIRECTORY));
    cluster().write(data.resolve(DevFile.NAME));
    try (ServerSocketChannel killed = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      killed.bind(UnixDomainSocketAddress.of(socket()));
    }
    assertThat(socket()).exists();
    assertThat(DevFile.find(directory)).isEmpty();
  }

  @Test
  void rejectsClusterOfAnotherUser() throws Exception {
    Path data = Files.createDirectory(directory.resolve(DevFile.DEFAULT_DIRECTORY));
    Path file = data.resolve(DevFile.NAME);
    cluster().write(file);
    int owner = (int) Files.getAttribute(file, "unix:uid");
    if (owner == 0) {
      // Files owned by root are trusted by all users, so change the owner.
      Files.setAttribute(file, "unix:uid", 4321);
    }
    try (ControlServer _ = ControlServer.start(socket(), (_, _) -> List.of())) {
      assertThatThrownBy(() -> DevFile.findRunning(data, 4322)).isInstanceOf(IOException.class)
          .hasMessageStartingWith((owner == 0 ? file : data) + " belongs to " + Files.getOwner(file) + ", ");
      assertThat(DevFile.findRunning(data, owner == 0 ? 4321 : owner)).contains(cluster());
    }
  }

  @Test
  void invalidDevJsonErrorNamesMissingField() throws Exception {
    Path file = Files.writeString(directory.resolve(DevFile.NAME), "{\"pid\":1}");
    assertThatThrownBy(() -> DevFile.read(file)).hasMessageContaining(file + " is not a valid dev.json")
        .hasMessageContaining("'socket'");
  }

  private Path socket() {
    return directory.resolve("control.sock");
  }

  private DevFile cluster() {
    return new DevFile(ProcessHandle.current().pid(), "unix:///nowhere", List.of("https://127.0.0.1:8553"), "spike.ist",
        directory.resolve("ca.pem"), socket(), "");
  }
}
