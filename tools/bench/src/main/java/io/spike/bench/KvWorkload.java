package io.spike.bench;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/** The workloads with which {@code bench.sh vault} compares SPIKE and Vault, in the order measured. */
enum KvWorkload {

  PUT, GET, SINGLE_PUT, SINGLE_GET, POLL, LOCAL_GET, ENCRYPT, LOGIN, CONNECT, CONNECT_P256, MTLS_CONNECT, MTLS_CONNECT_P256, BURST, PUT_BESIDE_CONNECTS;

  /** The workloads that run without any other load. */
  static final List<KvWorkload> ALONE = Stream.of(values()).filter(each -> each != PUT_BESIDE_CONNECTS).toList();

  /** Enough to keep the CPUs busy with handshakes. */
  private static final int CONNECTING_CLIENTS = 8;
  private static final int BURST_CLIENTS = 2_000;

  String title(int concurrency) {
    return switch (this) {
      case PUT -> "put, " + concurrency + " clients";
      case GET -> "get, " + concurrency + " clients";
      case SINGLE_PUT -> "put, one client";
      case SINGLE_GET -> "get, one client";
      case POLL -> "repeated get, " + concurrency + " clients";
      case BURST -> "connect, log in, read, " + BURST_CLIENTS;
      case LOCAL_GET -> "get, one client, local";
      case ENCRYPT -> "transit encrypt, " + concurrency + " clients";
      case LOGIN -> "AppRole login, " + concurrency + " clients";
      case CONNECT -> "get, new connection each";
      case CONNECT_P256 -> "get, new connection, P-256";
      case MTLS_CONNECT -> "get, new mTLS connection";
      case MTLS_CONNECT_P256 -> "get, new mTLS connection, P-256";
      case PUT_BESIDE_CONNECTS -> "put, while others connect";
    };
  }

  int clients(int concurrency) {
    return switch (this) {
      case PUT, GET, POLL, ENCRYPT, LOGIN -> concurrency;
      case BURST -> BURST_CLIENTS;
      case SINGLE_PUT, SINGLE_GET, LOCAL_GET, PUT_BESIDE_CONNECTS -> 1;
      case CONNECT, CONNECT_P256, MTLS_CONNECT, MTLS_CONNECT_P256 -> CONNECTING_CLIENTS;
    };
  }

  String flagValue() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Identifies this workload's series for one cluster. */
  String reportKey(String cluster, int nodes) {
    return (cluster + (nodes == 1 ? "-one-node-" : "-") + name()).toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Requests for uniformly random keys below {@code keys}. */
  LoadGenerator.Operation operationOn(KvCluster cluster, int keys) {
    return () -> cluster.client().send(this, ThreadLocalRandom.current().nextInt(keys));
  }
}
