package io.spike.api.wire;

import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.SecretDetails;

/** The codecs of the native routes that return secret names and metadata. */
public final class SecretNameCodecs {

  public static final Codec<ListNamesRequest> NAMES_REQUEST = Codecs.of(ListNamesRequest.class);
  public static final Codec<ListNamesAnswer> NAMES_ANSWER = Codecs.of(ListNamesAnswer.class);
  public static final Codec<SecretDetails> DETAILS = Codecs.of(SecretDetails.class);

  private SecretNameCodecs() {}
}
