package io.spike.api;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The error codes in the {@code err} field of a response, each with its HTTP status.
 *
 * <p>Go SPIKE's clients look only at the status: they understand 400, 401, 404 and 503, and treat anything else as a
 * network failure. Go SPIKE's registry has many more codes that no server sends.
 */
public enum ErrorCode {

  /** Malformed JSON, a field that fails validation, an unknown route or a wrong method. */
  API_BAD_REQUEST(400),
  /**
   * The caller is unauthenticated or lacks permission. Never 403, which Go SPIKE's clients would treat as a lost
   * connection.
   */
  ACCESS_UNAUTHORIZED(401),
  /** The secret or version is missing or deleted, or an undelete had no effect. */
  API_NOT_FOUND(404),
  /** A check-and-set or another precondition failed. */
  ENTITY_EXISTS(409),
  /** The version existed at the requested time, but its value has since been removed. */
  VALUE_ERASED(410),
  /** The position is not in this log: its cluster epoch ended before it, or never existed. */
  POSITION_LOST(410),
  /** The tenant was erased. */
  TENANT_ERASED(410),
  /** An operator has suspended the tenant's reads and writes. */
  TENANT_SUSPENDED(423),
  /** The tenant is sealed: no node has its keys. */
  TENANT_SEALED(423),
  /** The tenant has exceeded its request rate limit. */
  TENANT_RATE_REACHED(429),
  /** The write would exceed one of the tenant's limits. */
  TENANT_LIMIT_REACHED(507),
  /** An internal error that the caller cannot fix. */
  API_INTERNAL_ERROR(500),
  /** The node has no root key yet, or is sealed, leaderless, lagging or overloaded; {@link Reason} gives the cause. */
  STATE_NOT_READY(503),
  /** The request body could not be read from the connection. */
  DATA_READ_FAILURE(400),
  /** The fallback for an unknown code. */
  GEN_GENERAL_FAILURE(500),
  /** The secret's {@code notBefore} is in the future. */
  SECRET_NOT_YET_VALID(403),
  /** The secret's {@code expirationDate} has passed. */
  SECRET_EXPIRED(403),
  /** Audit retention or the size limit has removed the log entry. */
  ENTRY_REMOVED(410);

  private static final Map<String, ErrorCode> BY_WIRE = new HashMap<>();

  static {
    for (ErrorCode code : values()) {
      BY_WIRE.put(code.wire, code);
    }
  }

  private final String wire;
  private final int status;

  ErrorCode(int status) {
    this.wire = name().toLowerCase(Locale.ROOT);
    this.status = status;
  }

  /** The string in the field {@code err}. */
  public String wire() {
    return wire;
  }

  /** The HTTP status of a response with this code. */
  public int status() {
    return status;
  }

  /** Returns null for an absent or empty code, and {@link #GEN_GENERAL_FAILURE} for an unknown one. */
  public static @Nullable ErrorCode fromWire(@Nullable String wire) {
    return wire == null || wire.isEmpty() ? null : BY_WIRE.getOrDefault(wire, GEN_GENERAL_FAILURE);
  }

  /**
   * The code that Go SPIKE's clients derive from a status other than 200, regardless of the body. 403, 410, 423 and 507
   * are extensions, for which the body gives the code.
   */
  public static ErrorCode fromStatus(int status) {
    return switch (status) {
      case 400, 413 -> API_BAD_REQUEST;
      case 401 -> ACCESS_UNAUTHORIZED;
      case 404 -> API_NOT_FOUND;
      case 409 -> ENTITY_EXISTS;
      case 500 -> API_INTERNAL_ERROR;
      case 503 -> STATE_NOT_READY;
      default -> GEN_GENERAL_FAILURE;
    };
  }
}
