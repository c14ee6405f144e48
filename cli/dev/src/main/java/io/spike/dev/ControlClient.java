package io.spike.dev;

import io.spike.cli.context.DevFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends requests such as ps, stop and kill to the control socket of a running {@code spike dev}
 * ({@link ControlServer}). One request per connection; not thread-safe.
 */
public final class ControlClient implements AutoCloseable {

  private final SocketChannel channel;

  private ControlClient(SocketChannel channel) {
    this.channel = channel;
  }

  /** The cluster running in {@code directory}; throws if none is. */
  static DevFile findRunningCluster(Path directory) throws IOException, DevException {
    return DevFile.findRunning(directory)
        .orElseThrow(() -> new DevException("no development cluster is running in "
            + directory.toAbsolutePath().normalize()
            + "; start one with 'spike dev', or name its directory with --data-dir"));
  }

  /** Sends one request and waits for the response. */
  public static List<List<String>> requestOnce(DevFile cluster, String... words) throws IOException, DevException {
    try (ControlClient client = connect(cluster)) {
      return client.request(words);
    }
  }

  public static ControlClient connect(DevFile cluster) throws IOException, DevException {
    try {
      return new ControlClient(SocketChannel.open(UnixDomainSocketAddress.of(cluster.control())));
    } catch (IOException e) {
      throw new DevException("'spike dev' (process " + cluster.pid() + ") is not responding on " + cluster.control(),
          e);
    }
  }

  /** Sends a request and keeps the connection open until {@link #close}. */
  public List<List<String>> request(String... words) throws IOException, DevException {
    channel.write(ByteBuffer.wrap((String.join("\t", words) + "\n").getBytes(StandardCharsets.UTF_8)));
    BufferedReader in = new BufferedReader(Channels.newReader(channel, StandardCharsets.UTF_8));
    List<List<String>> response = new ArrayList<>();
    for (String line; (line = in.readLine()) != null;) {
      if (line.equals("ok"))
        return response;
      if (line.startsWith("error "))
        throw new DevException(line.substring("error ".length()));
      response.add(List.of(line.substring(1).split("\t", -1)));
    }
    throw new DevException("'spike dev' exited before completing its response");
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
