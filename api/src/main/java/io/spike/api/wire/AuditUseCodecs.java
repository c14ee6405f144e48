package io.spike.api.wire;

import io.spike.api.Recording;
import io.spike.api.Retention;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.SecretUsesRequest;
import io.spike.api.UnusedAnswer;
import io.spike.api.UnusedRequest;
import io.spike.api.WhoCanAnswer;
import io.spike.api.WhoCanRequest;

/**
 * JSON codecs for the audit reports on who used a secret, who can access it and what is unused, and for a tenant's
 * audit recording mode and retention.
 */
public final class AuditUseCodecs {

  public static final Codec<SecretUsesRequest> USES_REQUEST = Codecs.of(SecretUsesRequest.class);
  public static final Codec<SecretUsesAnswer> USES_ANSWER = Codecs.of(SecretUsesAnswer.class);
  public static final Codec<WhoCanRequest> WHO_CAN_REQUEST = Codecs.of(WhoCanRequest.class);
  public static final Codec<WhoCanAnswer> WHO_CAN_ANSWER = Codecs.of(WhoCanAnswer.class);
  public static final Codec<UnusedRequest> UNUSED_REQUEST = Codecs.of(UnusedRequest.class);
  public static final Codec<UnusedAnswer> UNUSED_ANSWER = Codecs.of(UnusedAnswer.class);
  public static final Codec<Recording> RECORDING = Codecs.of(Recording.class);
  public static final Codec<Retention> RETENTION = Codecs.of(Retention.class);

  private AuditUseCodecs() {}
}
