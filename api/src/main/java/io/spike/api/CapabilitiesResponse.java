package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the caller is authorized to do now. A request can still fail for another reason, such as a quota.
 *
 * @param operations named as in audit records. With a path, those allowed of {@code secret get}, {@code secret put},
 *     {@code secret delete}, {@code secret undelete}, {@code secret metadata} and {@code secret terms} (update the
 *     metadata). Without one, those allowed that read or change policies and issuers, and {@code audit query}, {@code
 *     cluster read}, {@code tenant get} and {@code tenant list}
 * @param administrator whether it is a superuser or the pilot of a whole tenant, and so may mark keys as not secret
 * @param err null on success
 */
@Json
public record CapabilitiesResponse(List<String> operations, boolean administrator, @Nullable ErrorCode err) {

  public CapabilitiesResponse {
    operations = List.copyOf(operations);
  }
}
