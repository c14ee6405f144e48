package io.spike.api.secret;

import io.spike.api.Headers;
import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The limits that can be set on a tenant. */
public enum TenantLimit {
  /** The number of secrets. */
  SECRETS,
  /** The total number of versions. */
  VERSIONS,
  /** The total size of all versions in bytes. */
  BYTES,
  /** The number of active policies. */
  POLICIES,
  /** The size of one value in bytes. */
  VALUE_BYTES,
  /** Requests per second and node. */
  REQUESTS,
  /** The total size in bytes of everything that the tenant stores, history included. */
  STORED_BYTES;

  private final String wire = name().toLowerCase(Locale.ROOT).replace('_', '-');

  /** The name used in requests, responses, commands and templates. */
  public String wire() {
    return wire;
  }

  /** Parses a wire name; throws {@link IllegalArgumentException} if it is not recognized. */
  public static TenantLimit fromWire(String wire) {
    return Arrays.stream(values()).filter(limit -> limit.wire.equals(wire)).findFirst()
        .orElseThrow(
            () -> new IllegalArgumentException("unknown limit '" + Headers.printable(wire) + "': expected one of "
                + Arrays.stream(values()).map(TenantLimit::wire).collect(Collectors.joining(", "))));
  }
}
