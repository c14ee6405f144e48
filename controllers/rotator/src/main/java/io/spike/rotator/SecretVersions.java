package io.spike.rotator;

import io.spike.api.ReadJsonResponse;
import io.spike.api.SecretDetails;
import io.spike.api.WriteJsonRequest;
import io.spike.api.wire.JsonOutput;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** A secret's versions as one attempt sees them. Values are read on demand, and kept only in memory. Not thread-safe. */
final class SecretVersions {
  private final SpikeClient spike;
  private final String path;
  private final Map<Long, Optional<Values>> values = new HashMap<>();
  private SecretDetails details;
  private long currentNumber;
  private Values current;

  SecretVersions(SpikeClient spike, String path) {
    this.spike = spike;
    this.path = path;
    try (ReadJsonResponse secret = spike.readJson(path, 0)) {
      currentNumber = secret.version();
      current = Values.of(secret);
    }
    values.put(currentNumber, Optional.of(current));
    details = spike.details(path);
  }

  /** Fails with a conflict unless {@code expected} is the current version. Returns the new one. */
  static long patch(SpikeClient spike, String path, long expected, Values changes) {
    try (WriteJsonRequest patch = new WriteJsonRequest(path, changes.writeTo(new JsonOutput()).finish(), true,
        OptionalLong.of(expected))) {
      return spike.writeJson(patch).version();
    }
  }

  /** Writes a version, unless the current one has these values. Call {@link #reload} afterwards. */
  void publish(Values changes) {
    if (!current.containsAll(changes)) {
      currentNumber = patch(spike, path, currentNumber, changes);
      current = current.with(changes.byKey());
      values.put(currentNumber, Optional.of(current));
    }
  }

  void remember(long number, Values known) {
    values.put(number, Optional.of(known));
  }

  /** Finds the versions that were written since. The current one stays the same. */
  void reload() {
    details = spike.details(path);
  }

  long currentNumber() {
    return currentNumber;
  }

  Values current() {
    return current;
  }

  /** Those that are kept, newest first. */
  List<SecretDetails.Version> all() {
    return details.versions();
  }

  /** Empty if it was deleted, destroyed or pruned before it was read. */
  Optional<Values> valuesOf(long number) {
    return values.computeIfAbsent(number, this::read);
  }

  /** Of the oldest readable version in a range. */
  Optional<Values> firstValues(long first, long last) {
    return Stream.concat(all().stream().map(SecretDetails.Version::number), values.keySet().stream())
        .filter(number -> first <= number && number <= last).sorted().toList().stream()
        .flatMap(number -> valuesOf(number).stream()).findFirst();
  }

  private Optional<Values> read(long number) {
    if (all().stream()
        .noneMatch(version -> version.number() == number && version.state() == SecretDetails.State.LIVE)) {
      return Optional.empty();
    }
    try (ReadJsonResponse secret = spike.readJson(path, number)) {
      return Optional.of(Values.of(secret));
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }
}
