package io.spike.bench;

import io.spike.api.Headers;
import io.spike.api.Routes;
import io.spike.bench.http.KeyExchange;
import java.io.IOException;

/** Sends SPIKE the same requests as Vault, except for local reads and reads with an SVID, which need SPIKE's own API. */
record SpikeKvClient(KvClient tokenListener, KvClient mtlsListener) implements KvCluster.Client {

  private static final String GET_ROUTE = Routes.withAction(Routes.SECRETS, Routes.ACTION_GET);

  @Override
  public void send(KvWorkload workload, int key) throws IOException {
    switch (workload) {
      case LOCAL_GET -> tokenListener.requireExpectedValue(
          tokenListener.call("POST", GET_ROUTE, getBody(key), Headers.CONSISTENCY + ": local"));
      case MTLS_CONNECT -> getWithSvid(KeyExchange.X25519, key);
      case MTLS_CONNECT_P256 -> getWithSvid(KeyExchange.P256, key);
      default -> tokenListener.send(workload, key);
    }
  }

  private void getWithSvid(KeyExchange keyExchange, int key) throws IOException {
    mtlsListener.getOverNewConnection(keyExchange, "POST", GET_ROUTE, getBody(key));
  }

  private static String getBody(int key) {
    return "{\"path\":\"bench/" + key + "\"}";
  }

  @Override
  public void disconnect() {
    tokenListener.disconnect();
  }
}
