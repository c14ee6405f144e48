package io.spike.bench;

import java.nio.file.Path;

/** A cluster whose nodes each serve Vault's API. Nodes are numbered from 0. */
interface VaultApiCluster extends KvCluster {
  Path dataDirectory(int node);

  /** A new client that sends all its requests to this node. */
  KvClient client(int node);
}
