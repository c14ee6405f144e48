package io.spike.api.wire;

import io.spike.api.TenantPartRequest;
import io.spike.api.TenantPartsAnswer;

/**
 * JSON codecs for {@code /v1/tenants/parts}, which sets and lists quotas on folders within a tenant. The API calls such
 * a folder a part; elsewhere it is a scope.
 */
public final class TenantPartCodecs {

  public static final Codec<TenantPartRequest> REQUEST = Codecs.of(TenantPartRequest.class);
  public static final Codec<TenantPartsAnswer> ANSWER = Codecs.of(TenantPartsAnswer.class);

  private TenantPartCodecs() {}
}
