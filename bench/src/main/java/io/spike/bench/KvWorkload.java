package io.spike.bench;

import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/** The workloads with which {@code spike bench vault} compares SPIKE, Vault and etcd, in the order measured. */
enum KvWorkload {

  PUT, GET, SINGLE_PUT, SINGLE_GET, CONNECT, PUT_BESIDE_CONNECTS;

  /** The workloads that run without any other load. */
  static final List<KvWorkload> ALONE = List.of(PUT, GET, SINGLE_PUT, SINGLE_GET, CONNECT);

  /** Enough to keep the CPUs busy with handshakes. */
  private static final int CONNECTING_CLIENTS = 8;

  String title(int concurrency) {
    return switch (this) {
      case PUT -> "put, " + concurrency + " clients";
      case GET -> "get, " + concurrency + " clients";
      case SINGLE_PUT -> "put, one client";
      case SINGLE_GET -> "get, one client";
      case CONNECT -> "get, new connection each";
      case PUT_BESIDE_CONNECTS -> "put, while others connect";
    };
  }

  int clients(int concurrency) {
    return switch (this) {
      case PUT, GET -> concurrency;
      case SINGLE_PUT, SINGLE_GET, PUT_BESIDE_CONNECTS -> 1;
      case CONNECT -> CONNECTING_CLIENTS;
    };
  }

  /** Identifies this workload's series for one cluster. */
  String reportKey(String cluster, int nodes) {
    return (cluster + (nodes == 1 ? "-one-node-" : "-") + name()).toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Requests for uniformly random keys below {@code keys}. */
  LoadGenerator.Operation operationOn(KvCluster cluster, int keys) {
    return switch (this) {
      case PUT, SINGLE_PUT, PUT_BESIDE_CONNECTS ->
        () -> cluster.client().put(ThreadLocalRandom.current().nextInt(keys));
      case GET, SINGLE_GET -> () -> cluster.client().get(ThreadLocalRandom.current().nextInt(keys));
      case CONNECT -> () -> cluster.client().getOverNewConnection(ThreadLocalRandom.current().nextInt(keys));
    };
  }
}
