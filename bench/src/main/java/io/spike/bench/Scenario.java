package io.spike.bench;

import java.util.Locale;

/** The workloads of {@code spike bench NAME}. */
enum Scenario {
  WRITE("Measure writes of new secrets.", 256), READ("Measure reads of secrets, verifying each value.",
      256), MIX("Measure a mix of 90% reads and 10% writes.", 256),
  /** Reads without connection reuse. */
  CONNECT("Measure reads that each use a new connection and a full TLS handshake.",
      256), LIST("Measure listing all secret paths.", 16), CIPHER("Measure encryption with the cipher API.", 1 << 20);

  private final String description;
  private final int valueBytes;

  Scenario(String description, int valueBytes) {
    this.description = description;
    this.valueBytes = valueBytes;
  }

  String command() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** One sentence for the help text. */
  String description() {
    return description;
  }

  int valueBytes() {
    return valueBytes;
  }

  boolean needsSecrets() {
    return this != WRITE && this != CIPHER;
  }

  /** Whether etcd has an equivalent. */
  boolean hasEtcdEquivalent() {
    return this == WRITE || this == READ || this == MIX;
  }

  /** Whether the no-op HTTP server, a baseline, supports this scenario. */
  boolean hasNoOpServerEquivalent() {
    return this == WRITE || this == READ || this == CONNECT;
  }

  /** Whether {@code --our-client} may replace the minimal HTTP client with the Java client. */
  boolean canUseJavaClient() {
    return this == WRITE || this == READ || this == MIX;
  }
}
