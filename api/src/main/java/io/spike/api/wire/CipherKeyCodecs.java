package io.spike.api.wire;

import io.spike.api.ImportCipherKeyAnswer;
import io.spike.api.ImportCipherKeyRequest;

/** JSON codecs for importing a decryption key into a tenant's encryption service. */
public final class CipherKeyCodecs {

  public static final Codec<ImportCipherKeyRequest> IMPORT_REQUEST = Codecs.of(ImportCipherKeyRequest.class);
  public static final Codec<ImportCipherKeyAnswer> IMPORT_ANSWER = Codecs.of(ImportCipherKeyAnswer.class);

  private CipherKeyCodecs() {}
}
