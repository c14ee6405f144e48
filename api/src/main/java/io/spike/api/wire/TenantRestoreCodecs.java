package io.spike.api.wire;

import io.spike.api.TenantRestoreAnswer;
import io.spike.api.TenantRestoreAnswer.Change;
import io.spike.api.TenantRestoreRequest;

/** JSON codecs for {@code /v1/tenants/restore}, which restores a tenant's secrets to an earlier time. */
public final class TenantRestoreCodecs {

  public static final Codec<TenantRestoreRequest> REQUEST = Codecs.of(TenantRestoreRequest.class);
  public static final Codec<TenantRestoreAnswer> ANSWER = Codecs.of(TenantRestoreAnswer.class);

  private TenantRestoreCodecs() {}

  /** Encodes one item as a JSON object without line breaks. */
  public static byte[] line(Change change) {
    return TenantRestoreAnswerChangeCodec.INSTANCE.encode(change);
  }
}
