package io.spike.rotator;

import io.spike.api.ReadJsonResponse;
import io.spike.api.Rotation;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretDetails;
import io.spike.api.SecretInfo;
import io.spike.api.SecretType;
import io.spike.api.WriteTypedRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.secret.PendingPaths;
import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.RawJson;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Stores a rotation's new values before any target sees them: in a secret of the same tenant that is bound to the
 * controller's identity, so that backups, tenant moves and erasure include it.
 */
final class PendingValues {

  private final SpikeClient spike;
  private final String ownId;

  /**
   * @param version of the secret that holds it
   * @param replaced what the secret had before, if the target needs that to revoke it
   * @param replacedVersion the version that was current then; 0 if 0.2.0 stored these values
   * @param resetServer the {@link Target#resetServer} of the attempt that published them; empty if there is none
   */
  record Pending(long version, Values next, Values replaced, long replacedVersion, String resetServer) {}

  PendingValues(SpikeClient spike, String ownId) {
    this.spike = spike;
    this.ownId = ownId;
  }

  static String pathOf(String secret) {
    return PendingPaths.of(secret);
  }

  /** Ignores a version from anyone else, who could otherwise choose the next password. */
  Optional<Pending> find(Rotation rotation) {
    String path = pathOf(rotation.path());
    try {
      SecretDetails details = spike.details(path);
      for (SecretDetails.Version version : details.versions()) {
        if (version.state() == SecretDetails.State.LIVE && version.writtenBy().equals(ownId)) {
          return read(path, version.number(), rotation.id());
        }
      }
      return Optional.empty();
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private Optional<Pending> read(String path, long version, String id) {
    try (ReadJsonResponse stored = spike.readJson(path, version)) {
      Map<String, RawJson> fields = RawJson.of(Objects.requireNonNull(stored.data())).members();
      return Values.of(stored).get("rotation").equals(id)
          ? Optional.of(new Pending(version, Values.of(fields.getOrDefault("new", RawJson.NULL)),
              Values.of(fields.getOrDefault("old", RawJson.NULL)),
              Long.parseLong("0" + Values.of(stored).get("oldVersion")), Values.of(stored).get("resetServer")))
          : Optional.empty();
    }
  }

  Pending store(Rotation rotation, Values next, Values replaced, long replacedVersion) {
    return write(rotation, next, replaced, replacedVersion, "", revision(pathOf(rotation.path())));
  }

  /** Does nothing if other values were stored since, which a stalled controller must not hide. */
  Pending storeResetServer(Rotation rotation, Pending pending, String server) {
    var stored = spike.readMetadata(pathOf(rotation.path()));
    return stored.currentVersion() == pending.version
        ? write(rotation, pending.next, pending.replaced, pending.replacedVersion, server, stored.secret().revision())
        : pending;
  }

  private Pending write(Rotation rotation, Values next, Values replaced, long replacedVersion, String resetServer,
      String revision) {
    String path = pathOf(rotation.path());
    JsonOutput json = new JsonOutput().beginObject().name("rotation").string(rotation.id()).name("oldVersion")
        .string(Long.toString(replacedVersion));
    if (!resetServer.isEmpty()) {
      json.name("resetServer").string(resetServer);
    }
    next.writeTo(json.name("new"));
    byte[] data = replaced.writeTo(json.name("old")).endObject().finish();
    SecretAttributes bound = new SecretAttributes(SecretType.WORKLOAD, ownId, Map.of(), Map.of(), null, null);
    try (WriteTypedRequest request = new WriteTypedRequest(path, bound, data, revision, null, null)) {
      return new Pending(spike.call(SecretEndpoints.WRITE_TYPED, request).secret().version(), next, replaced,
          replacedVersion, resetServer);
    }
  }

  private String revision(String path) {
    try {
      return spike.readMetadata(path).secret().revision();
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND) {
        return SecretInfo.ABSENT;
      }
      throw e;
    }
  }

  /** After a crash at the very end of a rotation, they would outlive the destruction of the published version. */
  void destroyLeftovers(Rotation rotation) {
    try {
      long version = spike.readMetadata(pathOf(rotation.path())).currentVersion();
      // In this order, because a rotation starts before it stores its values.
      if (version != 0 && spike.rotations().get(rotation.path()).filter(now -> now.id().isEmpty()).isPresent()) {
        destroy(rotation, version);
      }
    } catch (SpikeException e) {
      if (e.kind() != SpikeException.Kind.NOT_FOUND && e.kind() != SpikeException.Kind.DENIED) {
        throw e;
      }
    }
  }

  /** Includes what earlier rotations left behind, but not a later rotation's values. */
  void destroy(Rotation rotation, long upTo) {
    String path = pathOf(rotation.path());
    List<Long> versions = spike.details(path).versions().stream()
        .filter(each -> each.number() <= upTo && each.state() != SecretDetails.State.DESTROYED)
        .map(SecretDetails.Version::number).toList();
    if (!versions.isEmpty()) {
      spike.destroy(path, versions);
    }
  }
}
