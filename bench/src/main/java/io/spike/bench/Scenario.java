package io.spike.bench;

import java.util.Locale;

/** The workloads of {@code spike bench NAME}. */
enum Scenario {
  /** New secrets. */
  WRITE("Measure writes of new secrets.", 256),
  /** Gets. */
  READ("Measure reads of secrets, verifying each value.", 256),
  /** Gets and puts. */
  MIX("Measure a mix of 90% reads and 10% writes.", 256),
  /** Gets without keeping connections. */
  CONNECT("Measure reads that each use a new connection and a full TLS handshake.", 256),
  /** Lists. */
  LIST("Measure listing all secret paths.", 16),
  /** Encrypts. */
  CIPHER("Measure encryption with the cipher API.", 1 << 20);

  private final String description;
  private final int valueBytes;

  Scenario(String description, int valueBytes) {
    this.description = description;
    this.valueBytes = valueBytes;
  }

  /** The command's name. */
  String command() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** One sentence. */
  String description() {
    return description;
  }

  /** The default size of a value. */
  int valueBytes() {
    return valueBytes;
  }

  /** Whether secrets have to be there before it begins. */
  boolean needsSecrets() {
    return this != WRITE && this != CIPHER;
  }

  /** Whether etcd does the like. */
  boolean hasEtcd() {
    return this == WRITE || this == READ || this == MIX;
  }

  /** Whether the bare server supports this scenario. */
  boolean hasBare() {
    return this == WRITE || this == READ || this == CONNECT;
  }

  /** Whether either load generator can do it. */
  boolean hasClients() {
    return this == WRITE || this == READ || this == MIX;
  }
}
