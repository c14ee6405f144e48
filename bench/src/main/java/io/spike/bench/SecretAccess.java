package io.spike.bench;

import io.spike.api.GetSecretRequest;
import io.spike.api.PutSecretRequest;
import io.spike.api.Routes;
import io.spike.api.SecretValues;
import io.spike.api.wire.SecretCodecs;
import io.spike.client.SpikeClient;
import java.io.IOException;
import java.util.function.Supplier;

/** Puts and gets a benchmark's secrets, over plain HTTP requests or through the Java client. */
interface SecretAccess {

  /** The only key in the benchmark's secrets. */
  String VALUE_KEY = "value";

  /** The read route. */
  String GET_ROUTE = Routes.withAction(Routes.SECRETS, Routes.ACTION_GET);

  /** Puts a new version; throws when it is not acknowledged. */
  void put(String path, SecretValues values) throws IOException, BenchException;

  /** Reads the latest version. Returns the value of {@link #VALUE_KEY}, possibly with the rest of the response around it. */
  byte[] get(String path) throws IOException, BenchException;

  /** Uses minimal client overhead. */
  static SecretAccess overHttp(JsonPoster poster) {
    return new SecretAccess() {
      @Override
      public void put(String path, SecretValues values) throws IOException, BenchException {
        poster.post(Routes.SECRETS, SecretCodecs.PUT_REQUEST.encode(new PutSecretRequest(path, values)));
      }

      @Override
      public byte[] get(String path) throws IOException, BenchException {
        return poster.post(GET_ROUTE, SecretCodecs.GET_REQUEST.encode(new GetSecretRequest(path, 0)));
      }
    };
  }

  /** Uses the Java client, which finds the leader and retries. */
  static SecretAccess viaJavaClient(Supplier<SpikeClient> clients) {
    return new SecretAccess() {
      @Override
      public void put(String path, SecretValues values) {
        clients.get().put(path, values);
      }

      @Override
      public byte[] get(String path) {
        try (SecretValues values = clients.get().get(path)) {
          byte[] value = values == null ? null : values.utf8(VALUE_KEY);
          return value == null ? new byte[0] : value.clone();
        }
      }
    };
  }
}
