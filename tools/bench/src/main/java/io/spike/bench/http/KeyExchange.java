package io.spike.bench.http;

import io.spike.nexus.tls.HandshakeProvider;

/** The only TLS group that a connection offers. */
public enum KeyExchange {

  /** What curl and Go negotiate with SPIKE. */
  X25519("x25519"),
  /** What Go negotiates with SPIKE in FIPS mode. */
  P256("secp256r1");

  final String group;

  KeyExchange(String group) {
    this.group = group;
  }

  /** Makes this process's handshakes cheaper, which leaves more of the CPUs to the servers under test. */
  public static void accelerate() {
    HandshakeProvider.install();
  }
}
