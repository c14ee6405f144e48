package io.spike.nexus.backup;

import io.spike.server.ServerSetting;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Scheduled backups.
 *
 * @param target an absolute directory or a bucket's HTTPS address; empty to disable
 * @param interval the maximum age of the newest verified backup
 * @param keep how many verified backups are kept
 * @param credentials file with the bucket's access key, secret key and optional session token; empty for the AWS
 *     default chain
 * @param ca file with the certificate authorities of the bucket's endpoint; empty for this machine's
 * @param addressing see {@link BucketAddress#parse}
 */
public record BackupSettings(String target, Duration interval, int keep, String region, String credentials, String ca,
    String addressing, boolean continuous) {

  public static final ServerSetting REGION = new ServerSetting("SPIKE_NEXUS_BACKUP_REGION", "--backup-region",
      "us-east-1");
  public static final ServerSetting CREDENTIALS = new ServerSetting("SPIKE_NEXUS_BACKUP_CREDENTIALS",
      "--backup-credentials", null);
  /** File with the certificate authorities of the bucket's endpoint; unset: this machine's. */
  public static final ServerSetting CA = new ServerSetting("SPIKE_NEXUS_BACKUP_CA", "--backup-ca", null);
  /** Whether the bucket's name is in the host or the path of the target. */
  public static final ServerSetting ADDRESSING = new ServerSetting("SPIKE_NEXUS_BACKUP_ADDRESSING",
      "--backup-addressing", "auto");

  /** Without continuous backup. */
  public BackupSettings(String target, Duration interval, int keep, String region, String credentials, String ca,
      String addressing) {
    this(target, interval, keep, region, credentials, ca, addressing, false);
  }

  /** With this machine's certificate authorities, and automatic addressing. */
  public BackupSettings(String target, Duration interval, int keep, String region, String credentials) {
    this(target, interval, keep, region, credentials, "", "auto");
  }

  /** The same region, credentials and trust for another directory or bucket. */
  public BackupSettings withTarget(String other) {
    return new BackupSettings(other, interval, keep, region, credentials, ca, addressing);
  }

  /** A target with the bucket settings of an environment, which returns an unset variable as empty. */
  public static BackupSettings at(String target, UnaryOperator<String> environment) {
    Function<ServerSetting, String> value = setting -> Optional.of(environment.apply(setting.variable()))
        .filter(text -> !text.isEmpty()).orElse(Objects.requireNonNullElse(setting.fallback(), ""));
    if (!BucketAddress.ADDRESSING.contains(value.apply(ADDRESSING))) {
      throw new IllegalArgumentException(
          ADDRESSING.variable() + " must be one of " + String.join(", ", BucketAddress.ADDRESSING));
    }
    return new BackupSettings(target, Duration.ZERO, 1, value.apply(REGION),
        value.apply(CREDENTIALS),
        value.apply(CA), value.apply(ADDRESSING));
  }

  public boolean isDirectory() {
    return target.startsWith("/");
  }

  /** The target as a bucket; throws {@link IllegalArgumentException} if it is not one. */
  public BucketAddress bucket() {
    return BucketAddress.parse(target, addressing, region);
  }
}
