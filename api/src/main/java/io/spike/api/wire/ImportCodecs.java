package io.spike.api.wire;

import io.spike.api.ImportSecretAnswer;
import io.spike.api.ImportSecretRequest;

/** The codecs of the routes that import data from another deployment. */
public final class ImportCodecs {

  public static final Codec<ImportSecretRequest> REQUEST = Codecs.of(ImportSecretRequest.class);
  public static final Codec<ImportSecretAnswer> ANSWER = Codecs.of(ImportSecretAnswer.class);

  private ImportCodecs() {}
}
