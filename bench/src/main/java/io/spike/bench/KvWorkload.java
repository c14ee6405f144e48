package io.spike.bench;

import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/** The workloads with which {@code spike bench vault} compares SPIKE, Vault and etcd, in the order measured. */
enum KvWorkload {

  PUT, GET, SINGLE_PUT, CONNECT;

  /** Enough to keep the CPUs busy with handshakes. */
  private static final int CONNECTING_CLIENTS = 8;

  String title(int concurrency) {
    return switch (this) {
      case PUT -> "put, " + concurrency + " clients";
      case GET -> "get, " + concurrency + " clients";
      case SINGLE_PUT -> "put, one client";
      case CONNECT -> "get, new connection each";
    };
  }

  int clients(int concurrency) {
    return switch (this) {
      case PUT, GET -> concurrency;
      case SINGLE_PUT -> 1;
      case CONNECT -> CONNECTING_CLIENTS;
    };
  }

  /** Identifies this workload's series for one cluster. */
  String reportKey(String cluster) {
    return (cluster + "-" + name()).toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Requests for uniformly random keys below {@code keys}. */
  LoadGenerator.Operation operationOn(KvCluster cluster, int keys) {
    return switch (this) {
      case PUT, SINGLE_PUT -> () -> cluster.client().put(ThreadLocalRandom.current().nextInt(keys));
      case GET -> () -> cluster.client().get(ThreadLocalRandom.current().nextInt(keys));
      case CONNECT -> () -> cluster.client().getOverNewConnection(ThreadLocalRandom.current().nextInt(keys));
    };
  }
}
