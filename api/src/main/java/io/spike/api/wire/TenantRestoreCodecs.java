package io.spike.api.wire;

import io.spike.api.TenantRestoreAnswer;
import io.spike.api.TenantRestoreAnswer.Change;
import io.spike.api.TenantRestoreRequest;

/** The messages of {@code /v1/tenants/restore}, see {@code openapi.yaml}. */
public final class TenantRestoreCodecs {

  public static final Codec<TenantRestoreRequest> REQUEST = Codecs.of(TenantRestoreRequest.class);
  public static final Codec<TenantRestoreAnswer> ANSWER = Codecs.of(TenantRestoreAnswer.class);

  private TenantRestoreCodecs() {}

  /** One as a JSON object without line breaks. */
  public static byte[] line(Change change) {
    return TenantRestoreAnswerChangeCodec.INSTANCE.encode(change);
  }
}
