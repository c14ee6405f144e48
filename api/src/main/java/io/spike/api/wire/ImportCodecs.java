package io.spike.api.wire;

import io.spike.api.ImportSecretAnswer;
import io.spike.api.ImportSecretRequest;

/** The messages that bring in what another deployment holds, ours. */
public final class ImportCodecs {

  public static final Codec<ImportSecretRequest> REQUEST = Codecs.of(ImportSecretRequest.class);
  public static final Codec<ImportSecretAnswer> ANSWER = Codecs.of(ImportSecretAnswer.class);

  private ImportCodecs() {}
}
