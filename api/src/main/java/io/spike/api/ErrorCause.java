package io.spike.api;

import java.util.Arrays;
import java.util.Locale;

/**
 * Distinguishes errors that share an {@link ErrorCode}, so that no program needs to read a message. Sent in the header
 * {@link Headers#CAUSE}.
 */
public enum ErrorCause {
  /** The error code says all that is known, or the cause is newer than this library. */
  OTHER,
  /** The token is missing, expired or revoked. */
  INVALID_TOKEN,
  /** Permission is denied, and the message gives the reason. */
  EXPLAINED_DENIAL,
  /** A login with a JWT was rejected. */
  JWT_REJECTED,
  /** A login with a secret ID was rejected. */
  SECRET_ID_REJECTED,
  /** The server has no such route. */
  UNKNOWN_ROUTE,
  /** A pattern of the policy, or of another in its tenant, matches more than it shows. */
  UNSAFE_POLICY,
  /** An operator cannot widen an issuer of a tenant that is closed to operators. */
  ISSUER_OF_CLOSED_TENANT,
  /** The write has {@link Headers#UNLESS_MANAGED}, and a rotation rule manages keys of the secret. */
  MANAGED_KEYS,
  /** The node to add has not requested to join, or cannot be reached yet. */
  NODE_NOT_WAITING,
  /** The cluster needs no recovery shard. */
  ALREADY_UNSEALED,
  /** An operator has sealed the cluster to end all access, as opposed to a node that waits for its keys. */
  SEALED_BY_OPERATOR,
  /** A mount alias was refused, because a policy that was imported for another mount matches its folder. */
  REACHED_BY_IMPORTED_POLICY;

  private final String wire = name().toLowerCase(Locale.ROOT).replace('_', '-');

  /** The header's value. */
  public String wire() {
    return wire;
  }

  /** Returns {@link #OTHER} for an unknown value. */
  public static ErrorCause fromWire(String wire) {
    return Arrays.stream(values()).filter(cause -> cause.wire.equals(wire)).findFirst().orElse(OTHER);
  }
}
