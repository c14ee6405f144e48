package io.spike.store.metadata;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.crypto.Crypto;
import io.spike.store.entry.Fields;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The first of the secret IDs that one caller created for a role within {@link #PERIOD}. Its entry is permanent, so the
 * creator stays known when the entries of the secret IDs are gone.
 */
public record SecretIdCreation(Instant time) {

  public static final Duration PERIOD = Duration.ofDays(1);
  private static final int FORMAT = 1;
  /** Such logs have no record of this kind; only the reason of a change to the secret IDs marks a creation. */
  private static final String REASON_BELOW_LEVEL_6 = "created secret ID ";

  /** The caller is hashed, because it can be longer than a record's name. */
  public static String key(String issuer, String role, String spiffeId, String login) {
    return issuer + "/" + role + "/"
        + HexFormat.of().formatHex(Crypto.sha256((spiffeId + "\n" + login).getBytes(UTF_8)), 0, 16);
  }

  /** Decodes the {@code ISSUER/ROLE} from the descriptor of a permanent entry; empty if it records no creation. */
  public static Optional<String> findRole(String recordName, String reason) {
    return RecordKind.SECRET_ID_CREATOR.keyOf(recordName).map(SecretIdCreation::roleOf)
        .or(() -> RecordKind.SECRET_IDS.keyOf(recordName).filter(_ -> reason.startsWith(REASON_BELOW_LEVEL_6))
            .map(StoredSecretId::roleOf));
  }

  /** The {@code ISSUER/ROLE} of a {@link #key}. */
  public static String roleOf(String key) {
    return key.substring(0, key.lastIndexOf('/'));
  }

  public boolean covers(Instant later) {
    return later.isBefore(time.plus(PERIOD));
  }

  byte[] encode() {
    return ByteBuffer.allocate(2 + 8).putShort((short) FORMAT).putLong(time.toEpochMilli()).array();
  }

  static SecretIdCreation decode(byte[] content) {
    ByteBuffer in = ByteBuffer.wrap(content);
    Fields.requireFormat(in, FORMAT, "secret ID creator");
    return new SecretIdCreation(Instant.ofEpochMilli(in.getLong()));
  }
}
