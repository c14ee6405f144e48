package io.spike.bench;

import io.spike.dev.Trees;
import io.spike.testkit.process.Disk;
import io.spike.testkit.process.DiskFreeze;
import io.spike.testkit.process.FreezableDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A loop file system for each node of a cluster. They are thawed and unmounted even if the benchmark is interrupted. */
final class NodeDisks implements AutoCloseable {
  private final List<FreezableDisk> disks = new ArrayList<>();
  private @Nullable DiskFreeze freeze;

  private NodeDisks() {
    Runtime.getRuntime().addShutdownHook(new Thread(this::close, "unmount-disks"));
  }

  static void requirePermission() throws BenchException, IOException, InterruptedException {
    Path directory = Files.createTempDirectory(Bench.workDirectory(), "mount-");
    Optional<String> error = Disk.mountError(directory);
    Trees.delete(directory);
    if (error.isPresent()) {
      throw new BenchException("cannot mount a file system (" + error.get() + "); run this benchmark as root");
    }
  }

  /** Moves the data of a stopped cluster to new disks. */
  static NodeDisks mount(VaultApiCluster cluster) throws IOException, InterruptedException {
    NodeDisks mounted = new NodeDisks();
    for (int node = 0; node < cluster.nodes(); node++) {
      mounted.add(Files.createDirectories(cluster.dataDirectory(node)));
    }
    return mounted;
  }

  private synchronized void add(Path directory) throws IOException, InterruptedException {
    disks.add(FreezableDisk.mountWithContent(directory));
  }

  synchronized void freeze(int node) throws IOException, InterruptedException {
    freeze = disks.get(node).freeze();
  }

  synchronized void thaw() throws IOException, InterruptedException {
    if (freeze != null) {
      freeze.close();
      freeze = null;
    }
  }

  @Override
  public synchronized void close() {
    try {
      thaw();
      while (!disks.isEmpty()) {
        disks.removeLast().close();
      }
    } catch (IOException e) {
      System.err.println("bench: " + e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
