package io.spike.cli.secret;

import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.Optional;

/** Points out the first write to a tenant, because that write creates the tenant even if its name is misspelled. */
final class MisspelledTenant {

  private MisspelledTenant() {}

  /** Call it before the write. */
  static Optional<String> warning(SpikeClient client, String path) {
    String[] segments = path.split("/", 3);
    if (segments.length < 3 || !segments[0].equals("tenants"))
      return Optional.empty();
    try {
      ListNamesAnswer page = client.names(new ListNamesRequest("tenants/" + segments[1] + "/", false, "", true, "", 1));
      return page.names().isEmpty() && page.next().isEmpty()
          ? Optional
              .of("tenant '" + segments[1] + "' is new, or has no other secret that you may list; check its spelling")
          : Optional.empty();
    } catch (SpikeException _) {
      // If the cause lasts, the write reports it.
      return Optional.empty();
    }
  }
}
