package io.spike.store.crypto;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Subject;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * One tenant's decrypted keys: the name key, which hides paths and identities, and the data and audit keys of every
 * tenant key epoch. Thread-safe, and immutable except for closing, so ciphertext always carries the epoch of the key
 * that was used, even during a rotation.
 *
 * <p>Blinded names are HMAC-SHA-256 under the name key, truncated to 16 bytes.
 */
public final class TenantKeys implements AutoCloseable {

  private final int tenant;
  private final SecretBytes nameKey;
  private final NavigableMap<Integer, EpochKeys> epochs;
  private final TokenKeys tokenKeys;
  private final JournalCipher journalCipher;

  /**
   * The keys derived from the tenant key of one epoch. Owns both.
   *
   * @param data for payloads of all subjects except audit
   * @param audit for payloads of the audit subject
   */
  public record EpochKeys(SecretBytes data, SecretBytes audit) implements AutoCloseable {

    /** Derives the keys; the caller keeps ownership of {@code tenantKey}. */
    public static EpochKeys of(byte[] clusterId, SecretBytes tenantKey) {
      return new EpochKeys(Crypto.derive(tenantKey, clusterId, Labels.DATA),
          Crypto.derive(tenantKey, clusterId, Labels.AUDIT));
    }

    private SecretBytes of(Subject subject) {
      return subject == Subject.AUDIT ? audit : data;
    }

    @Override
    public void close() {
      data.close();
      audit.close();
    }
  }

  /**
   * Takes ownership of keys that are already decrypted.
   *
   * @param epochs by tenant key epoch, unsigned; copied; not empty
   * @param tokenKeys those of the cluster; still owned by the caller
   */
  public TenantKeys(int tenant, SecretBytes nameKey, NavigableMap<Integer, EpochKeys> epochs, TokenKeys tokenKeys) {
    this.tokenKeys = tokenKeys;
    this.tenant = tenant;
    this.nameKey = nameKey;
    this.journalCipher = new JournalCipher(nameKey);
    this.epochs = new TreeMap<>(Integer::compareUnsigned);
    this.epochs.putAll(epochs);
  }

  /**
   * Derives the keys from a single tenant key. Takes ownership of {@code nameKey} but not of {@code tenantKey}.
   *
   * @param epoch epoch of {@code tenantKey}
   */
  public TenantKeys(int tenant, byte[] clusterId, int epoch, SecretBytes tenantKey, SecretBytes nameKey) {
    this(tenant, nameKey, new TreeMap<>(Map.of(epoch, EpochKeys.of(clusterId, tenantKey))), new TokenKeys());
  }

  public int tenant() {
    return tenant;
  }

  public int epoch() {
    return epochs.lastKey();
  }

  /** The current key of payloads about {@code subject}; still owned by this object. */
  public SecretBytes payloadKey(Subject subject) {
    return epochs.lastEntry().getValue().of(subject);
  }

  /** The key of one epoch for {@code subject}, still owned by this object; throws if it is not available. */
  public SecretBytes payloadKey(Subject subject, int epoch) throws DecryptionException {
    EpochKeys keys = epochs.get(epoch);
    if (keys == null) {
      throw new DecryptionException(
          "key epoch " + Integer.toUnsignedString(epoch) + " of tenant " + tenant + " is not loaded");
    }
    return keys.of(subject);
  }

  /** HMAC(name key, stream ‖ u8 subject ‖ u32 length ‖ path). */
  public BlindedName blindPath(Subject subject, String path) {
    byte[] bytes = path.getBytes(UTF_8);
    byte[] prefix = ByteBuffer.allocate(5).put((byte) subject.code()).putInt(bytes.length).array();
    return BlindedName.of(Crypto.hmac(nameKey, Labels.STREAM.bytes(), prefix, bytes));
  }

  /** HMAC(name key, actor ‖ SPIFFE ID). */
  public BlindedName blindActor(String spiffeId) {
    return BlindedName.of(Crypto.hmac(nameKey, Labels.ACTOR.bytes(), spiffeId.getBytes(UTF_8)));
  }

  /** HMAC(name key, request ‖ u32 length ‖ id as sent). */
  public BlindedName blindRequestId(String id) {
    byte[] bytes = id.getBytes(UTF_8);
    byte[] length = ByteBuffer.allocate(4).putInt(bytes.length).array();
    return BlindedName.of(Crypto.hmac(nameKey, Labels.REQUEST.bytes(), length, bytes));
  }

  /** HMAC(token key or name key, fingerprint ‖ blinded request id ‖ canonical command), 32 bytes. */
  public byte[] fingerprint(BlindedName request, byte[] canonicalCommand) {
    return Crypto.hmac(tokenKeys.newestOr(nameKey), Labels.FINGERPRINT.bytes(), request.bytes(), canonicalCommand);
  }

  /** HMAC(token key or name key, token ‖ claims), 32 bytes; proves that a holder of the key issued the token. */
  public byte[] tokenMac(byte[] claims) {
    return Crypto.hmac(tokenKeys.newestOr(nameKey), Labels.TOKEN.bytes(), claims);
  }

  /** HMAC(token key or name key, OIDC login ‖ text), 32 bytes. */
  public byte[] oidcLoginMac(byte[] text) {
    return Crypto.hmac(tokenKeys.newestOr(nameKey), Labels.OIDC_LOGIN.bytes(), text);
  }

  /** Encrypts the tenant's audit records until they are in the log; usable until this object is closed. */
  public JournalCipher journalCipher() {
    return journalCipher;
  }

  /** HMAC(name key, summary ‖ u8 table ‖ text): a name in the key of a summary row. */
  public BlindedName blindSummaryName(byte table, String text) {
    return BlindedName.of(Crypto.hmac(nameKey, Labels.SUMMARY.bytes(), new byte[]{table}, text.getBytes(UTF_8)));
  }

  /** A cipher for the rows of a local index; use it for one batch or one query. */
  public RowCipher indexRowCipher() {
    return derivedCipher(Labels.INDEX);
  }

  /** A cipher for one page cursor. */
  public RowCipher cursorCipher() {
    return derivedCipher(Labels.CURSOR);
  }

  private RowCipher derivedCipher(Labels label) {
    byte[] key = Crypto.hmac(nameKey, label.bytes());
    try {
      return new RowCipher(key);
    } finally {
      Crypto.wipe(key);
    }
  }

  /** HMAC(name key, index ‖ u8 table ‖ text), truncated to 8 bytes: a name's lookup key in a local index. */
  public long indexKey(byte table, String text) {
    byte[] prefix = {table};
    return ByteBuffer.wrap(Crypto.hmac(nameKey, Labels.INDEX.bytes(), prefix, text.getBytes(UTF_8))).getLong();
  }

  @Override
  public void close() {
    nameKey.close();
    journalCipher.endBatch();
    epochs.values().forEach(EpochKeys::close);
  }
}
