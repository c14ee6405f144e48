package io.spike.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.bench.etcd.Etcd;
import io.spike.bench.etcd.EtcdClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Three etcd nodes, which neither encrypt, authorize nor audit. Requests go to the leader over gRPC. */
final class EtcdContender implements Contender {

  private final Etcd etcd;
  private final byte[] value;

  /** @param directory an empty directory for data and logs; the caller removes it */
  EtcdContender(Path program, Path directory, int valueBytes) throws IOException, InterruptedException {
    etcd = Etcd.start(program, directory, 1);
    etcd.stop();
    value = "x".repeat(valueBytes).getBytes(UTF_8);
  }

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public boolean supports(KvWorkload workload) {
    return workload != KvWorkload.CONNECT;
  }

  @Override
  public Client start() throws IOException, InterruptedException {
    etcd.launch();
    EtcdClient leader = etcd.leader();
    return new Client() {
      @Override
      public void put(int key) throws IOException {
        leader.put(("bench/" + key).getBytes(UTF_8), value);
      }

      @Override
      public void get(int key) throws IOException {
        if (leader.get(("bench/" + key).getBytes(UTF_8)).length != value.length) {
          throw new IOException("etcd returned a different value than was written");
        }
      }

      @Override
      public void getOverNewConnection(int key) {
        throw new UnsupportedOperationException("gRPC clients keep their connection");
      }

      @Override
      public void disconnect() {
        // The connection belongs to the cluster, which closes it when it stops.
      }
    };
  }

  @Override
  public void stop() {
    etcd.stop();
  }

  @Override
  public Stream<ProcessHandle> processes() {
    return etcd.processes();
  }

  @Override
  public void close() {
    etcd.close();
  }
}
