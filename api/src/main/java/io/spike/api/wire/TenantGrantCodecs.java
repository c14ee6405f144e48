package io.spike.api.wire;

import io.spike.api.TenantGrantRequest;
import io.spike.api.TenantGrantsAnswer;

/** JSON codecs for {@code /v1/tenants/grants}: temporary break-glass access to a tenant that is closed to operators. */
public final class TenantGrantCodecs {

  public static final Codec<TenantGrantRequest> REQUEST = Codecs.of(TenantGrantRequest.class);
  public static final Codec<TenantGrantsAnswer> ANSWER = Codecs.of(TenantGrantsAnswer.class);

  private TenantGrantCodecs() {}
}
