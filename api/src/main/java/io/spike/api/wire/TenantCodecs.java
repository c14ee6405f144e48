package io.spike.api.wire;

import io.spike.api.TenantAnswer;
import io.spike.api.TenantDetails;
import io.spike.api.TenantKeyRequest;
import io.spike.api.TenantRequest;
import java.util.List;

/** The messages of {@code /v1/tenants}, see {@code openapi.yaml}. */
public final class TenantCodecs {

  public static final Codec<TenantRequest> REQUEST = Codecs.of(TenantRequest.class);
  public static final Codec<TenantAnswer> ANSWER = Codecs.of(TenantAnswer.class);
  public static final Codec<TenantKeyRequest> KEY_REQUEST = Codecs.of(TenantKeyRequest.class);

  private TenantCodecs() {}

  /** Encodes several tenants, as commands print them. */
  public static byte[] details(List<TenantDetails> tenants) {
    JsonOutput out = new JsonOutput().beginArray();
    tenants.forEach(tenant -> TenantDetailsCodec.INSTANCE.write(out, tenant));
    return out.endArray().finish();
  }

  /** Encodes one tenant, as commands print it. */
  public static byte[] details(TenantDetails tenant) {
    return TenantDetailsCodec.INSTANCE.encode(tenant);
  }
}
