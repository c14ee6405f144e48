package io.spike.api.wire;

import io.spike.api.RecoverAnswer;
import io.spike.api.RestoreAnswer;
import io.spike.api.RestoreRequest;

/** JSON codecs for the routes that export recovery shards of the root key and submit them again. */
public final class OperatorCodecs {

  public static final Codec<RecoverAnswer> RECOVER_ANSWER = Codecs.of(RecoverAnswer.class);
  public static final Codec<RestoreRequest> RESTORE_REQUEST = Codecs.of(RestoreRequest.class);
  public static final Codec<RestoreAnswer> RESTORE_ANSWER = Codecs.of(RestoreAnswer.class);

  private OperatorCodecs() {}
}
