package io.spike.cli.init.spec;

/** The ports of a host, before its offset is added. */
public enum Port {
  TOKEN(8200), KEEPER(8443), KEEPER_HEALTH(8444), API(8553), NEXUS_HEALTH(8554), RAFT(8555);

  final int number;

  Port(int number) {
    this.number = number;
  }
}
