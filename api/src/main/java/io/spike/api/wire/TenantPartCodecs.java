package io.spike.api.wire;

import io.spike.api.TenantPartRequest;
import io.spike.api.TenantPartsAnswer;

/** The messages of {@code /v1/tenants/parts}, see {@code openapi.yaml}. */
public final class TenantPartCodecs {

  public static final Codec<TenantPartRequest> REQUEST = Codecs.of(TenantPartRequest.class);
  public static final Codec<TenantPartsAnswer> ANSWER = Codecs.of(TenantPartsAnswer.class);

  private TenantPartCodecs() {}
}
