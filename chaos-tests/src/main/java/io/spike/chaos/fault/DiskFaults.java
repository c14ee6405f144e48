package io.spike.chaos.fault;

import io.spike.chaos.cluster.Parallel;
import io.spike.chaos.cluster.Server;
import io.spike.chaos.cluster.Shell;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Disk faults: a full, slow or hanging disk, a flipped bit, a replaced disk and a power failure. */
final class DiskFaults {

  /** How long an audit record may stay unflushed: the documented 50 ms, plus a margin for a busy CPU. */
  private static final Duration MAX_AUDIT_FLUSH_DELAY = Duration.ofSeconds(1);
  /** Access records reach the log within a second, if the node has a leader; plus a margin. */
  static final Duration MAX_AUDIT_REPLICATION_DELAY = Duration.ofSeconds(3);
  /** The node may delete files just after its disk was filled. */
  private static final long NEARLY_FULL_FREE_BYTES = 32 << 20;
  private static final List<String> CORRUPTIBLE_FILE_PATTERNS = List.of("raft/.*/current/log_.*",
      "raft/.*/current/raft-meta.*",
      "raft/.*/sm/snapshot.*/.*", "store/.*\\.sst", "store/(MANIFEST-.*|CURRENT)", "audit/.*(\\.sst|MANIFEST-.*)");

  private DiskFaults() {}

  static void fill(FaultInjection injection) throws IOException, InterruptedException {
    Server node = injection.leaderOrFollower();
    node.setMayExit(true);
    node.disk().fill();
    long free = Files.getFileStore(node.disk().data()).getUsableSpace();
    FaultInjection.requireEffect(free < NEARLY_FULL_FREE_BYTES, free + " bytes are still free");
    injection.holdFault();
    node.disk().releaseFilledSpace();
  }

  static void hang(FaultInjection injection, Server node) throws IOException, InterruptedException {
    node.disk().freeze();
    try {
      injection.holdFaultForHealthCheck();
    } finally {
      node.disk().thaw();
    }
  }

  /** The disk completes its writes in bursts. The interval is on either side of the stall timeout. */
  static void slowDown(FaultInjection injection, Server node) throws IOException, InterruptedException {
    Duration latency = Duration.ofMillis(injection.random().nextInt(200, 3000));
    injection.addDetail(latency.toMillis() + " ms");
    injection.markInForce();
    long end = injection.now() + FaultInjection.HEALTH_CHECK_TIME.plus(injection.duration()).toNanos();
    while (injection.now() < end) {
      node.disk().freeze();
      try {
        Thread.sleep(latency);
      } finally {
        node.disk().thaw();
      }
    }
  }

  /** Damages a stopped node. The node may notice much later, when it reads the file, and then exits to repair it. */
  static void flipBit(FaultInjection injection) throws IOException, InterruptedException {
    Server node = injection.leaderOrFollower();
    node.kill();
    node.markDamaged();
    Path data = node.disk().data();
    int first = injection.random().nextInt(CORRUPTIBLE_FILE_PATTERNS.size());
    List<Path> files = List.of();
    for (int i = 0; i < CORRUPTIBLE_FILE_PATTERNS.size() && files.isEmpty(); i++) {
      files = files(data, CORRUPTIBLE_FILE_PATTERNS.get((first + i) % CORRUPTIBLE_FILE_PATTERNS.size()));
    }
    Path file = files.get(injection.random().nextInt(files.size()));
    injection.addDetail(data.relativize(file) + " at byte " + flipBit(file, injection.random().nextDouble()));
    injection.cluster().start(node);
  }

  private static List<Path> files(Path data, String pattern) throws IOException {
    try (Stream<Path> all = Files.walk(data)) {
      return all.filter(file -> data.relativize(file).toString().matches(pattern) && Files.isRegularFile(file)
          && file.toFile().length() > 0).sorted().toList();
    }
  }

  /** Ignores the zeros that are preallocated at the end of a file. Returns the offset. */
  private static int flipBit(Path file, double fraction) throws IOException {
    byte[] content = Files.readAllBytes(file);
    int length = content.length;
    while (length > 1 && content[length - 1] == 0) {
      length--;
    }
    long bit = (long) (fraction * length * Byte.SIZE);
    int offset = (int) (bit / Byte.SIZE);
    try (RandomAccessFile openFile = new RandomAccessFile(file.toFile(), "rwd")) {
      openFile.seek(offset);
      openFile.write(content[offset] ^ (1 << (bit % Byte.SIZE)));
    }
    return offset;
  }

  static void replaceWithEmptyDisk(FaultInjection injection) throws IOException, InterruptedException {
    Server node = injection.leaderOrFollower();
    node.kill();
    injection.allowAuditRecordLoss(node, MAX_AUDIT_REPLICATION_DELAY, MAX_AUDIT_REPLICATION_DELAY.plusMinutes(10));
    Shell.run("rm", "-r", node.disk().data());
    injection.cluster().start(node);
  }

  static void cutLeadersPower(FaultInjection injection) throws IOException, InterruptedException {
    List<Server> leader = List.of(injection.leader());
    cutPower(injection, leader);
    injection.holdFault();
    injection.cluster().start(leader);
  }

  /** The Keepers keep running, as they would at another site. */
  static void cutAllPower(FaultInjection injection) throws IOException, InterruptedException {
    injection.markAsOutage();
    cutPower(injection, injection.cluster().nodes());
    injection.cluster().start(injection.cluster().nodes());
  }

  static void cutPower(FaultInjection injection, List<Server> nodes) throws IOException, InterruptedException {
    Parallel.forEach(nodes, node -> {
      node.signal("STOP");
      injection.allowAuditRecordLoss(node, MAX_AUDIT_FLUSH_DELAY);
      node.disk().cutPower();
      node.unplug();
      node.kill();
      node.disk().remount();
    });
  }
}
