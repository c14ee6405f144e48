package example;

import io.spike.api.SecretValues;
import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidConfig;
import io.spike.identity.SvidSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Writes a secret and reads it back. The SVID's source and the Nexus addresses come from the environment. */
public final class FirstSecret {

  private FirstSecret() {}

  /** The first argument is the secret's path. */
  public static void main(String[] arguments) throws Exception {
    String path = arguments[0];
    SpiffeId nexus = SpiffeId.parse("spiffe://spike.ist/spike/nexus");
    List<String> addresses = List.of(System.getenv("SPIKE_ADDR").split(","));
    try (SvidSource identity = SvidConfig.from(System.getenv()).open(Duration.ofSeconds(10), id -> true);
        SpikeClient spike = SpikeClient.open(ClientSettings.of(addresses, identity, id -> id.isAtOrBelow(nexus)));
        SecretValues values = SecretValues.of(Map.of("user", "shop", "password", "s3cret"))) {
      spike.put(path, values);
      try (SecretValues found = spike.get(path)) {
        System.out.println(path + " has " + found.names());
      }
    }
  }
}
