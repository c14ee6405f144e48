package io.spike.nexus.config;

import io.spike.api.AuditStorageRequest;
import io.spike.api.config.ConfigException;
import io.spike.api.config.Sources;
import io.spike.api.text.ByteSize;
import io.spike.nexus.backup.BackupSettings;
import java.util.Objects;
import java.util.Optional;

/**
 * A node's settings for the audit log's storage.
 *
 * @param archive an absolute directory or a bucket, which is reached with the backups' settings; empty for none
 * @param sizeLimit for a new cluster: a size, or a percentage of the data volume
 */
public record AuditStorageConfig(String archive, String sizeLimit) {

  static AuditStorageConfig read(Sources sources, BackupSettings backups) throws ConfigException {
    AuditStorageConfig config = new AuditStorageConfig(
        Objects.requireNonNullElse(sources.get(Setting.AUDIT_ARCHIVE), ""),
        sources.required(Setting.AUDIT_SIZE_LIMIT));
    NexusConfig.requireValidTarget(Setting.AUDIT_ARCHIVE, backups.withTarget(config.archive));
    Optional<String> error;
    try {
      error = Optional.ofNullable(AuditStorageRequest.sizeLimitError(config.initialSizeLimit(Long.MAX_VALUE)));
    } catch (IllegalArgumentException e) {
      error = Optional.of(e.getMessage() + ", or a percentage from 1% to 99%");
    }
    if (error.isPresent()) {
      throw new ConfigException(sources.nameOf(Setting.AUDIT_SIZE_LIMIT) + ": " + error.get());
    }
    return config;
  }

  /** The limit in bytes on a volume of this size, 0 for none. */
  public long initialSizeLimit(long volumeBytes) {
    if (sizeLimit.matches("[1-9][0-9]?%")) {
      return volumeBytes / 100 * Integer.parseInt(sizeLimit.replace("%", ""));
    }
    return ByteSize.parse(sizeLimit);
  }
}
