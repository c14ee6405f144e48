package io.spike.cli.init.spec;

import io.spike.api.wire.RawJson;
import io.spike.cli.context.JsonFiles;
import io.spike.cli.output.Fields;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The backup target.
 *
 * @param region a bucket's region; empty for the nodes' default
 */
public record BackupLocation(String target, String region) {

  public static final String CREDENTIALS = "backup-credentials";
  public static final String CA = "backup-ca.crt";
  /** The optional files of a bucket, by the variable that names each. */
  public static final Map<String, String> FILES = Map.of("SPIKE_NEXUS_BACKUP_CREDENTIALS", CREDENTIALS,
      "SPIKE_NEXUS_BACKUP_CA", CA);
  public static final String REGION_VARIABLE = "SPIKE_NEXUS_BACKUP_REGION";

  public BackupLocation {
    // These characters mean the same in a unit, an environment file and a Compose file. The value is not quoted, because it may contain a password.
    if (!target.matches("(/[A-Za-z0-9._-]+)+/?|s3://[A-Za-z0-9][A-Za-z0-9._/-]*|https://[A-Za-z0-9][A-Za-z0-9._:/-]*"))
      throw new IllegalArgumentException("the backup target must be an absolute directory, s3://BUCKET/FOLDER or "
          + "https://HOST/BUCKET/FOLDER, with only letters, digits, '.', '_' and '-' in its names");
    if (!region.matches("[A-Za-z0-9_-]*"))
      throw new IllegalArgumentException("'" + region + "' is not a region, such as eu-west-1");
  }

  public boolean isDirectory() {
    return target.startsWith("/");
  }

  Fields toFields() {
    return new Fields().add("target", target).add("region", region);
  }

  static BackupLocation fromJson(@Nullable RawJson json) {
    Map<String, RawJson> fields = JsonFiles.members(json, "a backup target");
    return new BackupLocation(JsonFiles.string(fields.get("target"), "target"),
        JsonFiles.string(fields.get("region"), "region"));
  }
}
