package io.spike.cli.secret;

import io.spike.api.ReadMetadataResponse;
import io.spike.api.ReadTypedRequest;
import io.spike.api.ReadTypedResponse;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretDetails;
import io.spike.api.SecretInfo;
import io.spike.api.SecretSettings;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.secret.Validation;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.CallErrors;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A secret's current version with its attributes. Closing it wipes the values.
 *
 * @param data an object; empty for a version without values
 * @param isNewest false if reads may have {@linkplain #fallsBack fallen back} to this version
 */
public record CurrentSecret(SecretInfo info, RawJson data, boolean hasCustomMetadata,
    boolean isNewest) implements AutoCloseable {

  private static final ReadMetadataResponse ABSENT = new ReadMetadataResponse(0, 0, SecretSettings.NONE,
      new SecretInfo("", 0, SecretInfo.ABSENT, SecretAttributes.NONE, Instant.EPOCH, Instant.EPOCH, null), null);

  /** Reads it even outside its validity period, if the caller may. Empty if it has no current version. An error names the path. */
  public static Optional<CurrentSecret> read(SpikeClient client, String path) throws CommandException {
    return fetch(client, path).map(response -> new CurrentSecret(response.secret(),
        RawJson.of(Objects.requireNonNullElseGet(response.data(), () -> RawJson.object(Map.of()))),
        response.hasCustomMetadata(), response.newest()));
  }

  /** The response behind {@link #read}. The caller wipes its data. */
  static Optional<ReadTypedResponse> fetch(SpikeClient client, String path) throws CommandException {
    try {
      return Optional.of(client.call(SecretEndpoints.READ_TYPED, new ReadTypedRequest(path, true)));
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND)
        return Optional.empty();
      throw CallErrors.isOutsideValidity(e)
          ? FolderOperations.writeError(e, path, "Reading it anyway " + OwnerAdvice.REQUIREMENT)
          : SecretsByPath.errorForPath(e, path);
    }
  }

  /** The metadata at a path, with the defaults if it has none. An error names the path. */
  public static ReadMetadataResponse metadata(SpikeClient client, String path) throws CommandException {
    try {
      return client.readMetadata(path);
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND)
        return ABSENT;
      throw SecretsByPath.errorForPath(e, path);
    }
  }

  /** Whether reads return an older version because the newest is deleted, as they do below feature level 8. */
  public static boolean fallsBack(ReadMetadataResponse metadata) {
    return metadata.currentVersion() != 0 && metadata.newestVersion() > metadata.currentVersion();
  }

  static boolean hasLiveVersion(SpikeClient client, String path) {
    return client.details(path).versions().stream().anyMatch(version -> version.state() == SecretDetails.State.LIVE);
  }

  /** Applies the server's rule for new paths while planning, so that a dry run and a batch fail before any write. */
  public static void requireWritable(String path, SecretInfo existing) throws CommandException {
    String error = existing.revision().equals(SecretInfo.ABSENT) ? Validation.newSecretPath(path) : null;
    if (error != null)
      throw CommandException.usage("cannot create '" + path + "': " + error + ".");
  }

  @Override
  public void close() {
    data.close();
  }
}
