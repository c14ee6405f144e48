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
interface Access {

  /** The only key in the benchmark's secrets. */
  String NAME = "value";

  /** The read route. */
  String GET = Routes.withAction(Routes.SECRETS, Routes.ACTION_GET);

  /** Puts a new version; throws when it is not acknowledged. */
  void put(String path, SecretValues values) throws IOException, BenchException;

  /** Reads the latest version. Returns the value of {@link #NAME}, possibly with the rest of the response around it. */
  byte[] get(String path) throws IOException, BenchException;

  /** Uses minimal client overhead. */
  static Access over(Poster poster) {
    return new Access() {
      @Override
      public void put(String path, SecretValues values) throws IOException, BenchException {
        poster.post(Routes.SECRETS, SecretCodecs.PUT_REQUEST.encode(new PutSecretRequest(path, values)));
      }

      @Override
      public byte[] get(String path) throws IOException, BenchException {
        return poster.post(GET, SecretCodecs.GET_REQUEST.encode(new GetSecretRequest(path, 0)));
      }
    };
  }

  /** Uses the Java client, which finds the leader and retries. */
  static Access by(Supplier<SpikeClient> clients) {
    return new Access() {
      @Override
      public void put(String path, SecretValues values) {
        clients.get().put(path, values);
      }

      @Override
      public byte[] get(String path) {
        try (SecretValues values = clients.get().get(path)) {
          byte[] value = values == null ? null : values.utf8(NAME);
          return value == null ? new byte[0] : value.clone();
        }
      }
    };
  }
}
