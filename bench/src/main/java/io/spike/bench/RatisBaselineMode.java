package io.spike.bench;

/** The configurations of plain Apache Ratis, without SPIKE, that write throughput is compared with. */
enum RatisBaselineMode {
  /** One Raft entry per proposal. */
  UNBATCHED("baseline", "unbatched Ratis, three servers in one process, no TLS"),
  /** One entry for all queued proposals. */
  BATCHED("batched", "the same, all waiting proposals in one entry");

  /** Writes bytes and waits. */
  @FunctionalInterface
  interface Writer {

    /** Whether they were acknowledged. */
    boolean write(byte[] bytes);
  }

  private final String key;
  private final String title;

  RatisBaselineMode(String key, String title) {
    this.key = key;
    this.title = title;
  }

  String key() {
    return key;
  }

  /** Its name in the table. */
  String title() {
    return title;
  }
}
