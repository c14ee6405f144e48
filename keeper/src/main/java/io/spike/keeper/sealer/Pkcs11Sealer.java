package io.spike.keeper.sealer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.spike.store.crypto.Crypto;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.security.AuthProvider;
import java.security.GeneralSecurityException;
import java.security.InvalidParameterException;
import java.security.KeyStore;
import java.security.Provider;
import java.security.ProviderException;
import java.security.Security;
import java.util.Arrays;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * AES-GCM under a key that stays in a PKCS#11 token. It logs in for each call, so a check proves the PIN that a restart
 * would find.
 */
final class Pkcs11Sealer extends BuiltInSealer {

  static final String KIND = "pkcs11";
  private static final Pattern LOST_SESSION = Pattern
      .compile(
          "CKR_(SESSION_|DEVICE_|TOKEN_NOT_|GENERAL_ERROR|USER_NOT_LOGGED_IN)|Token has been removed|No token present|PKCS11 not found|no such algorithm");

  private final SealerAddress.Pkcs11 address;
  /** Kept while its sessions work, because each configured provider has a thread of its own. */
  private @Nullable AuthProvider provider;
  /** The number of calls that found the sessions lost, since the last success. */
  private long lostSessionCalls;
  /** The hash of the PIN that the token rejected. Tokens lock after a few attempts, so it is not tried again. */
  private byte @Nullable [] rejectedPin;

  Pkcs11Sealer(SealerAddress.Pkcs11 address, String keeperName) {
    super(KIND, keeperName);
    this.address = address;
  }

  @Override
  byte[] encrypt(byte[] plaintext) throws IOException {
    byte[] nonce = Crypto.random(Crypto.NONCE_BYTES);
    byte[] ciphertext = apply(Cipher.ENCRYPT_MODE, nonce, plaintext);
    return ByteBuffer.allocate(nonce.length + ciphertext.length).put(nonce).put(ciphertext).array();
  }

  @Override
  byte[] decrypt(byte[] ciphertext) throws IOException {
    if (ciphertext.length < Crypto.NONCE_BYTES + Crypto.TAG_BYTES) {
      throw new IOException("the file is truncated");
    }
    return apply(Cipher.DECRYPT_MODE, Arrays.copyOf(ciphertext, Crypto.NONCE_BYTES),
        Arrays.copyOfRange(ciphertext, Crypto.NONCE_BYTES, ciphertext.length));
  }

  /** A provider keeps using its pooled sessions after the HSM has restarted, so only a new one recovers. */
  private byte[] apply(int mode, byte[] nonce, byte[] input) throws IOException {
    try {
      return applyOnce(mode, nonce, input);
    } catch (IOException e) {
      // Exponential backoff bounds the threads that a permanent failure leaves behind.
      if (provider == null || !LOST_SESSION.matcher(rootMessage(e)).find() || Long.bitCount(++lostSessionCalls) != 1) {
        throw e;
      }
      provider = null;
      return applyOnce(mode, nonce, input);
    }
  }

  private byte[] applyOnce(int mode, byte[] nonce, byte[] input) throws IOException {
    AuthProvider token = provider();
    try {
      try {
        if (!(logIn(token).getKey(address.keyLabel(), null) instanceof SecretKey key)) {
          throw new IOException("the PKCS#11 token has no secret key with the label '" + address.keyLabel() + "'");
        }
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding", token);
        cipher.init(mode, key, new GCMParameterSpec(Crypto.TAG_BYTES * Byte.SIZE, nonce));
        cipher.updateAAD(header());
        byte[] output = cipher.doFinal(input);
        lostSessionCalls = 0;
        return output;
      } finally {
        token.logout();
      }
    } catch (GeneralSecurityException | ProviderException e) {
      throw new IOException("the PKCS#11 token cannot " + (mode == Cipher.ENCRYPT_MODE ? "encrypt" : "decrypt")
          + " with the key '" + address.keyLabel() + "': " + rootMessage(e), e);
    }
  }

  private KeyStore logIn(Provider token) throws IOException, GeneralSecurityException {
    byte[] bytes = SmallFiles.readTrimmed(address.pinFile(), "the PIN file");
    byte[] hash = Crypto.sha256(bytes);
    // The JDK passes the low byte of each character to the token.
    CharBuffer pin = ISO_8859_1.decode(ByteBuffer.wrap(bytes));
    Crypto.wipe(bytes);
    try {
      if (Arrays.equals(hash, rejectedPin)) {
        throw wrongPin();
      }
      KeyStore keys = KeyStore.getInstance("PKCS11", token);
      try {
        keys.load(null, pin.array());
      } catch (IOException e) {
        if (!rootMessage(e).matches(".*CKR_PIN_(INCORRECT|INVALID|LEN_RANGE).*")) {
          throw new IOException("cannot log in to the PKCS#11 token: " + rootMessage(e), e);
        }
        rejectedPin = hash;
        throw wrongPin();
      }
      return keys;
    } finally {
      Arrays.fill(pin.array(), '\0');
    }
  }

  private IOException wrongPin() {
    return new IOException("the PKCS#11 token rejected the PIN in " + address.pinFile()
        + "; to avoid locking the token, the Keeper waits for that file to change");
  }

  private AuthProvider provider() throws IOException {
    if (provider != null) {
      return provider;
    }
    Provider template = Security.getProvider("SunPKCS11");
    if (template == null) {
      throw new IOException("this Java runtime lacks the module jdk.crypto.cryptoki");
    }
    try {
      // Two leading hyphens mark the configuration as text instead of a file name.
      provider = (AuthProvider) template.configure("--name=spike\nlibrary=\"" + address.module() + "\"\n"
          + (address.slotIsIndex() ? "slotListIndex=" : "slot=") + address.slot() + "\n");
      return provider;
    } catch (ProviderException | InvalidParameterException e) {
      throw new IOException("cannot use the PKCS#11 module " + address.module() + ": " + rootMessage(e), e);
    }
  }

  private static String rootMessage(Throwable failure) {
    Throwable cause = failure.getCause();
    return cause == null ? String.valueOf(failure.getMessage()) : rootMessage(cause);
  }
}
