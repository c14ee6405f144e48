package io.spike.chaos.cluster;

import static java.util.Objects.requireNonNull;

import io.spike.chaos.cluster.Backend.Instance;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Recorder;
import io.spike.identity.dev.DevSocket;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One server of a fault test, a Nexus node (Raft member) or a Keeper (holder of a root key shard), with what outlives
 * its process: address, disk, clock and Workload API socket.
 */
public final class Server {

  static final int API_PORT = 8553;
  static final int RAFT_PORT = 8555;
  static final int TOKEN_PORT = 8200;
  static final int HEALTH_PORT = 8080;
  /** The user and group of the shipped image. */
  static final String OWNER = "10001:10001";
  private static final Pattern PEER_INDEX = Pattern.compile("eth0@if(\\d+)");

  private final String name;
  private final Path directory;
  private final @Nullable Disk disk;
  private final Identities identities;
  private final Recorder recorder;
  private volatile DevSocket socket;
  private volatile String address;
  private volatile Path launcher;
  private volatile @Nullable Instance instance;
  private volatile boolean mayExit;
  private final AtomicInteger undetectedCorruptions = new AtomicInteger();
  /** Whether the harness has ended the last process, or has recorded its exit. */
  private volatile boolean exitKnown;

  Server(String name, Path directory, String address, Path launcher, Identities identities, Recorder recorder)
      throws IOException, InterruptedException {
    this.name = name;
    this.directory = directory;
    this.address = address;
    this.launcher = launcher;
    Shell.run("chown", OWNER, Files.createDirectories(directory.resolve("tmp")));
    disk = role().equals("nexus") ? new Disk(directory.resolveSibling(name + ".img"), directory.resolve("disk")) : null;
    this.identities = identities;
    this.recorder = recorder;
    socket = listen();
    setClockOffset(Duration.ZERO);
  }

  public String name() {
    return name;
  }

  String role() {
    return name.substring(0, name.indexOf('-'));
  }

  Path directory() {
    return directory;
  }

  String address() {
    return address;
  }

  void moveTo(String address) {
    this.address = address;
  }

  public URI apiUri() {
    return URI.create("https://" + address + ":" + API_PORT);
  }

  public URI tokenListenerUri() {
    return URI.create("https://" + address + ":" + TOKEN_PORT);
  }

  URI healthUri() {
    return URI.create("http://" + address + ":" + HEALTH_PORT);
  }

  public Disk disk() {
    return requireNonNull(disk, "a Keeper has no disk");
  }

  String workloadApi() {
    return socket.endpoint();
  }

  public void stopWorkloadApi() {
    socket.close();
  }

  public void startWorkloadApi() throws IOException, InterruptedException {
    socket = listen();
  }

  private DevSocket listen() throws IOException, InterruptedException {
    return identities.listen(directory.resolve("api.sock"), "/spike/" + role());
  }

  public Path launcher() {
    return launcher;
  }

  /** Selects the build for the next start. */
  public void setLauncher(Path launcher) {
    this.launcher = launcher;
  }

  Path clockFile() {
    return directory.resolve("clock");
  }

  /** Takes effect within two seconds, if the server runs with libfaketime. */
  public void setClockOffset(Duration offset) throws IOException {
    Path next = Files.writeString(directory.resolve("clock.next"), "%+d".formatted(offset.toSeconds()));
    Files.move(next, clockFile(), StandardCopyOption.ATOMIC_MOVE);
  }

  /** Sets whether a fault gives the server a reason to exit. */
  public void setMayExit(boolean mayExit) {
    this.mayExit = mayExit;
  }

  /** Allows one exit at any later time: a node notices damage only when it reads the file. */
  public void markDamaged() {
    undetectedCorruptions.incrementAndGet();
  }

  public boolean isRunning() {
    Instance current = instance;
    return current != null && ProcessHandle.of(current.pid()).isPresent();
  }

  /** If the server has exited unexpectedly or because of a fault, records the exit once and returns true. */
  boolean recordExit() throws InterruptedException {
    Instance current = instance;
    if (current == null || exitKnown || isRunning()) {
      return false;
    }
    exitKnown = true;
    boolean expected = mayExit || undetectedCorruptions.getAndUpdate(count -> Math.max(0, count - 1)) > 0;
    recorder.add(new Event.Exit(recorder.elapsedNanos(), name, current.awaitExit(), expected));
    return true;
  }

  void start(Backend backend, Backend.Launch launch) throws IOException, InterruptedException {
    killAndReleaseAddress();
    instance = backend.start(launch);
    exitKnown = false;
  }

  /** Sends a signal such as {@code STOP}. */
  public void signal(String signal) throws IOException, InterruptedException {
    Shell.run("sh", "-c", "kill -" + signal + " " + pid());
  }

  public long pid() {
    return requireNonNull(instance).pid();
  }

  public void signalLogReader(String signal) throws IOException, InterruptedException {
    Shell.run("sh", "-c", "kill -" + signal + " " + requireNonNull(instance).logReaderPid());
  }

  /** Writes empty lines to the server's standard output and error. Returns whether further writes to both would block. */
  public boolean fillLogPipe() throws IOException, InterruptedException {
    return Shell.run("sh", "-c", """
        for pipe in /proc/$0/fd/[12]; do
          yes '' | LC_ALL=C dd of=$pipe oflag=nonblock bs=1 count=2M 2>&1
        done | grep -c 'temporarily unavailable' || true""", pid()).equals("2");
  }

  public void kill() throws InterruptedException {
    recordExit();
    exitKnown = true;
    Instance current = instance;
    if (current != null) {
      ProcessHandle.of(current.pid()).ifPresent(ProcessHandle::destroyForcibly);
      current.awaitExit();
    }
  }

  /** Stops the server with SIGTERM. */
  public void stop() throws IOException, InterruptedException {
    signal("TERM");
    exitKnown = true;
    Await.until(name + " has stopped", () -> !isRunning());
    requireNonNull(instance).awaitExit();
  }

  /** Disconnects the server until its next start, so that not even a TCP reset reaches its peers. */
  public void unplug() throws IOException, InterruptedException {
    Shell.runLine("ip link set " + bridgePort() + " down");
  }

  String bridgePort() throws IOException, InterruptedException {
    Matcher index = PEER_INDEX
        .matcher(Shell.runLine("nsenter -n -t " + pid() + " ip -o link"));
    if (!index.find()) {
      throw new IOException(name + " has no network interface");
    }
    String prefix = index.group(1) + ": ";
    return Shell.runLine("ip -o link").lines().filter(link -> link.startsWith(prefix))
        .map(link -> link.substring(prefix.length(), link.indexOf('@'))).findFirst().orElseThrow();
  }

  /** Kills the server and releases its address. */
  void killAndReleaseAddress() throws IOException, InterruptedException {
    kill();
    Instance current = instance;
    instance = null;
    if (current != null) {
      current.remove();
    }
  }

  void remove() throws IOException, InterruptedException {
    killAndReleaseAddress();
    if (disk != null) {
      disk.remove();
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
