package io.spike.api.endpoint;

import io.spike.api.ConfigureTransitKeyRequest;
import io.spike.api.CreateTransitKeyRequest;
import io.spike.api.DecryptAnswer;
import io.spike.api.DecryptRequest;
import io.spike.api.EncryptAnswer;
import io.spike.api.EncryptRequest;
import io.spike.api.ImportCipherKeyAnswer;
import io.spike.api.ImportCipherKeyRequest;
import io.spike.api.ImportTransitKeyRequest;
import io.spike.api.ImportTransitKeyResponse;
import io.spike.api.ListTransitKeysResponse;
import io.spike.api.Routes;
import io.spike.api.TransitKeyRequest;
import io.spike.api.TransitKeyResponse;

/** Endpoints for encryption as a service. Those under {@code /v1/cipher} are compatible with SPIKE. */
public final class CipherEndpoints {

  /** Encrypt data with the cipher key of the caller's tenant. */
  public static final Endpoint<EncryptRequest, EncryptAnswer> ENCRYPT = Endpoint
      .read(Routes.CIPHER_ENCRYPT, EncryptRequest.class, EncryptAnswer.class, "cipher encrypt")
      .withErrorsAs(EncryptAnswer.class);

  /**
   * Encrypt a binary body. Applies if Content-Type is exactly {@code application/octet-stream}. The response is the
   * version byte 1, a 12-byte nonce, the ciphertext and a 16-byte tag. Errors are JSON. Send
   * {@code Expect: 100-continue} to get an error before uploading a large body.
   */
  public static final Endpoint<byte[], byte[]> ENCRYPT_BYTES = Endpoint
      .read(Routes.CIPHER_ENCRYPT, byte[].class, byte[].class, "cipher encrypt").withErrorsAs(EncryptAnswer.class);

  /** Decrypt data with a cipher key of the caller's tenant. Accepts versions 1 and 49. */
  public static final Endpoint<DecryptRequest, DecryptAnswer> DECRYPT = Endpoint
      .read(Routes.CIPHER_DECRYPT, DecryptRequest.class, DecryptAnswer.class, "cipher decrypt")
      .withErrorsAs(DecryptAnswer.class);

  /**
   * Decrypt a binary body. Applies if Content-Type is exactly {@code application/octet-stream}. The body is a response
   * of binary encryption. An invalid body is reported in one line of plain text.
   */
  public static final Endpoint<byte[], byte[]> DECRYPT_BYTES = Endpoint
      .read(Routes.CIPHER_DECRYPT, byte[].class, byte[].class, "cipher decrypt").withErrorsAs(DecryptAnswer.class);

  /**
   * Add a decryption key to a tenant's cipher. The key is never used to encrypt. Importing the same key again changes
   * nothing.
   */
  public static final Endpoint<ImportCipherKeyRequest, ImportCipherKeyAnswer> IMPORT_CIPHER_KEY = Endpoint
      .write(Routes.CIPHER_KEY_IMPORT, ImportCipherKeyRequest.class, ImportCipherKeyAnswer.class, "cipher key import")
      .withErrorsAs(ImportCipherKeyAnswer.class);

  /** Create a transit key. An existing one stays unchanged. */
  public static final Endpoint<CreateTransitKeyRequest, TransitKeyResponse> CREATE_TRANSIT_KEY = Endpoint
      .write(Routes.TRANSIT_KEYS, CreateTransitKeyRequest.class, TransitKeyResponse.class, "transit key change");

  /** Import a transit key from Vault, or add its missing versions. Other material under the same name is a conflict. */
  public static final Endpoint<ImportTransitKeyRequest, ImportTransitKeyResponse> IMPORT_TRANSIT_KEY = Endpoint
      .write(Routes.TRANSIT_KEYS, ImportTransitKeyRequest.class, ImportTransitKeyResponse.class, "transit key import")
      .withAction("import");

  /** Change the settings of a transit key. */
  public static final Endpoint<ConfigureTransitKeyRequest, TransitKeyResponse> CONFIGURE_TRANSIT_KEY = Endpoint
      .write(Routes.TRANSIT_KEYS, ConfigureTransitKeyRequest.class, TransitKeyResponse.class, "transit key change")
      .withAction("configure");

  /** Read the settings of a transit key. */
  public static final Endpoint<TransitKeyRequest, TransitKeyResponse> GET_TRANSIT_KEY = Endpoint
      .read(Routes.TRANSIT_KEYS, TransitKeyRequest.class, TransitKeyResponse.class, "transit key get")
      .withAction(Routes.ACTION_GET);

  /** List a tenant's transit keys. */
  public static final Endpoint<TransitKeyRequest, ListTransitKeysResponse> LIST_TRANSIT_KEYS = Endpoint
      .read(Routes.TRANSIT_KEYS, TransitKeyRequest.class, ListTransitKeysResponse.class, "transit key list")
      .withAction(Routes.ACTION_LIST);

  private CipherEndpoints() {}
}
