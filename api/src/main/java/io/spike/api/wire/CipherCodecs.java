package io.spike.api.wire;

import io.spike.api.DecryptAnswer;
import io.spike.api.DecryptRequest;
import io.spike.api.EncryptAnswer;
import io.spike.api.EncryptRequest;

/** JSON codecs for the encrypt and decrypt routes of encryption as a service. */
public final class CipherCodecs {

  public static final Codec<EncryptRequest> ENCRYPT_REQUEST = Codecs.of(EncryptRequest.class);
  public static final Codec<EncryptAnswer> ENCRYPT_ANSWER = Codecs.of(EncryptAnswer.class);
  public static final Codec<DecryptRequest> DECRYPT_REQUEST = Codecs.of(DecryptRequest.class);
  public static final Codec<DecryptAnswer> DECRYPT_ANSWER = Codecs.of(DecryptAnswer.class);

  private CipherCodecs() {}
}
