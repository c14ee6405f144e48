package io.spike.cli.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.CredentialPlace;
import io.spike.api.PlannedPlace;
import io.spike.api.ReadJsonResponse;
import io.spike.cli.command.CallErrors;
import io.spike.cli.rewrite.Location;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Reads each version once, as JSON text. Not thread-safe. */
final class SecretTexts {

  private final SpikeClient client;
  private final Map<Version, Optional<String>> texts = new HashMap<>();

  private record Version(String path, long number) {}

  SecretTexts(SpikeClient client) {
    this.client = client;
  }

  /** Empty if the version, 0 for the current one, is gone or may not be read. Throws for an outage. */
  Optional<String> read(String path, long version) {
    return texts.computeIfAbsent(new Version(path, version), _ -> {
      try (ReadJsonResponse response = client.readJson(path, version)) {
        return Optional.ofNullable(response.data()).map(data -> new String(data, UTF_8));
      } catch (SpikeException e) {
        if (e.kind() == SpikeException.Kind.NOT_FOUND || e.kind() == SpikeException.Kind.DENIED
            || CallErrors.isOutsideValidity(e))
          return Optional.empty();
        throw e;
      }
    });
  }

  Optional<String> read(CredentialPlace place) {
    return read(place.path(), place.version());
  }

  Optional<Location> locate(PlannedPlace planned) {
    CredentialPlace place = planned.place();
    return read(place).flatMap(json -> Location.find(json, place.key(), place.member(), planned.ranges()));
  }
}
