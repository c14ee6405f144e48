package io.spike.store.metadata;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.proto.SecretIdBucket;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The hash and the limits of an AppRole secret ID. A role's secret IDs are spread by their hashes over {@link #BUCKETS}
 * metadata records in the issuer's tenant.
 */
@SuppressWarnings("ArrayRecordComponent") // compared by hasHash
public record StoredSecretId(byte[] hash, Details details) {

  /** Part of the stored format. */
  public static final int BUCKETS = 256;

  /**
   * @param expiresAt null for never
   * @param usesLeft 0 for no limit
   */
  public record Details(String accessor, String createdBy, Instant createdAt, Instant updatedAt,
      @Nullable Instant expiresAt, long usesLeft, List<String> boundCidrs, Map<String, String> metadata) {}

  public static int bucketOf(byte[] hash) {
    return Byte.toUnsignedInt(hash[0]);
  }

  /** @param roleKey the role's internal ID, so that a changed or recreated role inherits no secret IDs */
  public static String bucketKey(String issuer, String role, long roleKey, int bucket) {
    return issuer + "/" + role + "/" + roleKey + "/" + bucket;
  }

  /** The {@code ISSUER/ROLE} of a {@link #bucketKey}. */
  public static String roleOf(String bucketKey) {
    return bucketKey.replaceFirst("/[^/]*/[^/]*$", "");
  }

  /** Compares in constant time. */
  public boolean hasHash(byte[] other) {
    return MessageDigest.isEqual(hash, other);
  }

  public static byte[] encode(List<StoredSecretId> bucket) {
    SecretIdBucket.Builder out = SecretIdBucket.newBuilder();
    for (StoredSecretId each : bucket) {
      Details details = each.details;
      Instant expiresAt = details.expiresAt();
      out.addSecretIdsBuilder().setHash(ByteString.copyFrom(each.hash)).setAccessor(details.accessor())
          .setCreatedBy(details.createdBy()).setCreatedAt(details.createdAt().toEpochMilli())
          .setUpdatedAt(details.updatedAt().toEpochMilli())
          .setExpiresAt(expiresAt == null ? 0 : expiresAt.toEpochMilli()).setUsesLeft(details.usesLeft())
          .addAllBoundCidrs(details.boundCidrs()).putAllMetadata(details.metadata());
    }
    return out.build().toByteArray();
  }

  public static List<StoredSecretId> decode(byte[] content) throws DecryptionException {
    try {
      return SecretIdBucket.parseFrom(content).getSecretIdsList().stream()
          .map(each -> new StoredSecretId(each.getHash().toByteArray(),
              new Details(each.getAccessor(), each.getCreatedBy(), Instant.ofEpochMilli(each.getCreatedAt()),
                  Instant.ofEpochMilli(each.getUpdatedAt()),
                  each.getExpiresAt() == 0 ? null : Instant.ofEpochMilli(each.getExpiresAt()), each.getUsesLeft(),
                  List.copyOf(each.getBoundCidrsList()), new TreeMap<>(each.getMetadataMap()))))
          .toList();
    } catch (InvalidProtocolBufferException e) {
      throw new DecryptionException("malformed secret IDs: " + e.getMessage());
    }
  }
}
