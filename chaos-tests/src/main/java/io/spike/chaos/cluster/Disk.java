package io.spike.chaos.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A node's own ext4 file system, on a loop device, which a fault test can fill, freeze or cut the power of. */
public final class Disk {

  /** Well above a node's disk reserve. The image is sparse. */
  private static final String SIZE = "2G";

  private final Path image;
  private final Path root;

  Disk(Path image, Path root) throws IOException, InterruptedException {
    this.image = image;
    this.root = Files.createDirectories(root);
    Shell.run("truncate", "--size", SIZE, image);
    Shell.run("mkfs.ext4", "-q", "-m", 0, "-N", 16_384, "-E", "root_owner=" + Server.OWNER, image);
    mount();
  }

  /** The node's data directory. */
  public Path data() {
    return root.resolve("data");
  }

  /** Takes all free space. Releases no block that the node has already allocated. */
  public void fill() throws IOException, InterruptedException {
    // The node keeps writing and deleting files, so a single allocation can fail or leave space.
    Shell.run("sh", "-c", """
        for size in 256M 16M 1M 64K 4K; do
          while fallocate --length $size "$0/ballast.$((n = n + 1))" 2> /dev/null; do :; done
        done""", root);
  }

  public void releaseFilledSpace() throws IOException, InterruptedException {
    Shell.run("find", root, "-maxdepth", 1, "-name", "ballast.*", "-delete");
  }

  /**
   * Discards everything that has not been flushed, as a power failure would. Killing the process would not, because the
   * page cache survives it. The file system is unusable until {@link #remount}.
   */
  public void cutPower() throws IOException, InterruptedException {
    Shell.run("xfs_io", "-x", "-c", "shutdown", root);
  }

  /** Makes all writes hang until {@link #thaw}. */
  public void freeze() throws IOException, InterruptedException {
    // Otherwise fsfreeze would freeze the enclosing file system.
    Shell.run("mountpoint", root);
    Files.createFile(freezeMarker());
    Shell.run("fsfreeze", "--freeze", root);
  }

  public void thaw() throws IOException, InterruptedException {
    Shell.run("fsfreeze", "--unfreeze", root);
    Files.delete(freezeMarker());
  }

  /** For the sandbox's watchdog. */
  private Path freezeMarker() {
    return root.resolveSibling(root.getFileName() + ".frozen");
  }

  public void remount() throws IOException, InterruptedException {
    Shell.run("umount", root);
    mount();
  }

  private void mount() throws IOException, InterruptedException {
    // The long commit interval keeps ext4 from saving what the node did not flush.
    Shell.run("mount", "-o", "loop,noatime,commit=300", image, root);
  }

  void remove() throws IOException, InterruptedException {
    Shell.run("umount", root);
    Files.delete(image);
  }
}
