package io.spike.chaos.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Makes a server's name lookups hang. Its hosts file becomes a named pipe, which blocks whoever opens it. */
public final class HangingLookups {
  private final Path hosts;
  private final Path original;
  private final Path pipe;

  public HangingLookups(Server server) throws IOException, InterruptedException {
    hosts = server.directory().resolve("hosts");
    original = Files.createLink(hosts.resolveSibling("hosts.original"), hosts);
    pipe = hosts.resolveSibling("hosts.pipe");
    Shell.run("mkfifo", pipe);
    Files.move(Files.createLink(hosts.resolveSibling("hosts.next"), pipe), hosts, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Lets the waiting lookups fail, and returns whether there were any. */
  public boolean end() throws IOException, InterruptedException {
    Files.move(original, hosts, StandardCopyOption.ATOMIC_MOVE);
    // A pipe without a reader cannot be opened in this way.
    boolean hadReader = Shell.run("sh", "-c", "dd if=/dev/null of=\"$0\" oflag=nonblock status=none || true", pipe)
        .isEmpty();
    Files.delete(pipe);
    return hadReader;
  }
}
