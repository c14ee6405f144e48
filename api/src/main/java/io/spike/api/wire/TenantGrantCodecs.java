package io.spike.api.wire;

import io.spike.api.TenantGrantRequest;
import io.spike.api.TenantGrantsAnswer;

/** The messages of {@code /v1/tenants/grants}, see {@code openapi.yaml}. */
public final class TenantGrantCodecs {

  public static final Codec<TenantGrantRequest> REQUEST = Codecs.of(TenantGrantRequest.class);
  public static final Codec<TenantGrantsAnswer> ANSWER = Codecs.of(TenantGrantsAnswer.class);

  private TenantGrantCodecs() {}
}
