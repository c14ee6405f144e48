package io.spike.store.transit;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Labels;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.proto.TransitKeyRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One transit key with all its versions. It owns the only copy of its material and wipes it on close; each method that
 * returns a key returns a new one, which the caller closes too. Immutable until closed. Times are nanoseconds since
 * 1970.
 */
public final class TransitKey implements AutoCloseable {

  private static final int ID_BYTES = 4;
  private static final int SHORT_KEY_BYTES = 16;
  /** Leaves room for more versions without an overflow. */
  private static final int MAX_FIRST_VERSION = 1 << 30;

  private final byte[] content;
  /** Its byte fields are views of {@link #content}. */
  private final TransitKeyRecord record;

  /**
   * What a key's manager can configure.
   *
   * @param minEncryptionVersion 0 if not set
   * @param autoRotatePeriod nanoseconds; 0 for none
   */
  public record Settings(int minDecryptionVersion, int minEncryptionVersion, boolean deletionAllowed,
      long autoRotatePeriod) {}

  private TransitKey(byte[] content) {
    this.content = content;
    try {
      CodedInputStream in = UnsafeByteOperations.unsafeWrap(content).newCodedInput();
      in.enableAliasing(true);
      this.record = TransitKeyRecord.parseFrom(in);
    } catch (IOException e) {
      Crypto.wipe(content);
      throw new IllegalArgumentException("a transit key is malformed", e);
    }
  }

  /**
   * Takes ownership of a record's content.
   *
   * @throws IllegalArgumentException if it is not a consistent key
   */
  public static TransitKey decode(byte[] content) {
    TransitKey key = new TransitKey(content);
    if (!key.isConsistent()) {
      key.close();
      throw new IllegalArgumentException("a transit key is malformed");
    }
    return key;
  }

  private boolean isConsistent() {
    Settings settings = settings();
    return minAvailableVersion() >= 0 && minAvailableVersion() <= MAX_FIRST_VERSION
        && hasVersion(settings.minDecryptionVersion) && settings.autoRotatePeriod >= 0
        && (settings.minEncryptionVersion == 0 || hasVersion(settings.minEncryptionVersion))
        && (keyBytes() == Crypto.KEY_BYTES || keyBytes() == SHORT_KEY_BYTES)
        && record.getVersionsList().stream().allMatch(this::isConsistent);
  }

  private boolean isConsistent(TransitKeyRecord.Version version) {
    return isDerived(version) == isDerived() && materialOf(version).size() == keyBytes()
        && version.getMaterial().size() + version.getDerivationMaterial().size()
            + version.getImportedMaterial().size() == keyBytes();
  }

  /** The length of each version's material. Never changes. */
  public int keyBytes() {
    return materialOf(record.getVersions(0)).size();
  }

  /** Whether each context has its own key. Never changes. */
  public boolean isDerived() {
    return isDerived(record.getVersions(0));
  }

  private static boolean isDerived(TransitKeyRecord.Version version) {
    return version.getImportedAsDerived() || !version.getDerivationMaterial().isEmpty();
  }

  /** Whether the version comes from Vault, so that its material is known outside. */
  public boolean isImported(int version) {
    return !version(version).getImportedMaterial().isEmpty();
  }

  /** The newest version from Vault; 0 if it has none. */
  public int lastImportedVersion() {
    return IntStream.rangeClosed(firstVersion(), latestVersion()).filter(this::isImported).max().orElse(0);
  }

  /** A new key with one version. */
  public static TransitKey generate(long now, long autoRotatePeriod, boolean isDerived) {
    return addVersion(TransitKeyRecord.newBuilder().setMinDecryptionVersion(1).setAutoRotatePeriod(autoRotatePeriod),
        now, isDerived, Crypto.KEY_BYTES);
  }

  /** @param created nanoseconds since 1970 */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record ImportedVersion(long created, byte[] material) {}

  /**
   * Throws {@link IllegalArgumentException} if the key is not consistent.
   *
   * @param versions from the minimum decryption version on
   */
  public static TransitKey imported(Settings settings, boolean isDerived, List<ImportedVersion> versions) {
    int first = settings.minDecryptionVersion();
    TransitKeyRecord.Builder key = TransitKeyRecord.newBuilder().setFollowsSource(true)
        .setMinAvailableVersion(first == 1 ? 0 : first)
        .setMinDecryptionVersion(first).setMinEncryptionVersion(settings.minEncryptionVersion())
        .setDeletionAllowed(settings.deletionAllowed()).setAutoRotatePeriod(settings.autoRotatePeriod());
    versions.forEach(version -> key.addVersionsBuilder().setCreated(version.created())
        .setImportedMaterial(UnsafeByteOperations.unsafeWrap(version.material())).setImportedAsDerived(isDerived));
    return of(key);
  }

  /**
   * Adds the later versions of an {@link #imported} key that {@linkplain #sharesHistoryWith shares its history}. Also takes its
   * settings and earlier versions, unless that would undo a change made here.
   */
  public TransitKey withImport(TransitKey source) {
    TransitKey extended = withVersionsOf(source);
    if (!followsVault()) {
      return extended;
    }
    try (extended) {
      return extended.withSettingsOf(source);
    }
  }

  /** Whether it comes from Vault, and was neither configured nor trimmed since. */
  public boolean followsVault() {
    return record.getFollowsSource();
  }

  /** Takes the settings of another copy, which does not count as configuring it. */
  public TransitKey withSettingsOf(TransitKey other) {
    try (TransitKey configured = with(other.settings())) {
      return of(configured.record.toBuilder().setFollowsSource(followsVault() && other.followsVault()));
    }
  }

  public TransitKey rotated(long now) {
    return addVersion(record.toBuilder(), now, isDerived(), keyBytes());
  }

  private static TransitKey addVersion(TransitKeyRecord.Builder key, long now, boolean isDerived, int keyBytes) {
    byte[] material = Crypto.random(keyBytes);
    try {
      TransitKeyRecord.Version.Builder version = key.addVersionsBuilder()
          .setId(ByteBuffer.wrap(Crypto.random(ID_BYTES)).getInt()).setCreated(now);
      if (isDerived) {
        version.setDerivationMaterial(UnsafeByteOperations.unsafeWrap(material));
      } else {
        version.setMaterial(UnsafeByteOperations.unsafeWrap(material));
      }
      return of(key);
    } finally {
      Crypto.wipe(material);
    }
  }

  /** Marks a version as exhausted, and adds a new one if it was the latest. */
  public TransitKey withExhausted(int version, long now) {
    TransitKeyRecord.Builder next = record.toBuilder();
    next.getVersionsBuilder(version - firstVersion()).setExhausted(true);
    return version == latestVersion() ? addVersion(next, now, isDerived(), keyBytes()) : of(next);
  }

  public TransitKey with(Settings settings) {
    return of(record.toBuilder().setMinDecryptionVersion(settings.minDecryptionVersion)
        .setMinEncryptionVersion(settings.minEncryptionVersion).setDeletionAllowed(settings.deletionAllowed)
        .setAutoRotatePeriod(settings.autoRotatePeriod)
        .setFollowsSource(record.getFollowsSource() && settings.equals(settings())));
  }

  /** Without the versions before {@code first}. */
  public TransitKey trimmed(int first) {
    return of(record.toBuilder().setMinAvailableVersion(first).clearVersions().clearFollowsSource()
        .addAllVersions(record.getVersionsList().subList(first - firstVersion(), versionCount())));
  }

  /** Whether both are copies of one key: they have a version number in common, and agree on all of those. */
  public boolean sharesHistoryWith(TransitKey other) {
    int from = Math.max(firstVersion(), other.firstVersion());
    int to = Math.min(latestVersion(), other.latestVersion());
    return isDerived() == other.isDerived() && from <= to && IntStream.rangeClosed(from, to).allMatch(number -> {
      try (SecretBytes mine = material(number); SecretBytes theirs = other.material(number)) {
        return theirs.use(mine::matches);
      }
    });
  }

  /**
   * Adds the later versions of a key that {@linkplain #sharesHistoryWith shares its history}, and which ones it has exhausted. Adds
   * its earlier versions only if this key {@linkplain #followsVault follows Vault}, so that no trim is undone.
   */
  public TransitKey withVersionsOf(TransitKey other) {
    TransitKeyRecord.Builder next = record.toBuilder();
    IntStream.rangeClosed(firstVersion(), latestVersion()).filter(other::hasVersion).filter(other::isExhausted)
        .forEach(number -> next.getVersionsBuilder(number - firstVersion()).setExhausted(true));
    IntStream.rangeClosed(latestVersion() + 1, other.latestVersion()).mapToObj(other::version)
        .forEach(next::addVersions);
    if (followsVault() && other.firstVersion() < firstVersion()) {
      next.setMinAvailableVersion(other.minAvailableVersion());
      IntStream.range(other.firstVersion(), firstVersion())
          .forEach(number -> next.addVersions(number - other.firstVersion(), other.version(number)));
    }
    return of(next);
  }

  private static TransitKey of(TransitKeyRecord.Builder key) {
    return decode(key.build().toByteArray());
  }

  /** The record's content; not copied. */
  public byte[] encoded() {
    return content;
  }

  public boolean hasSameContentAs(TransitKey other) {
    return MessageDigest.isEqual(content, other.content);
  }

  public Settings settings() {
    return new Settings(record.getMinDecryptionVersion(), record.getMinEncryptionVersion(), record.getDeletionAllowed(),
        record.getAutoRotatePeriod());
  }

  /** 0 if the key was never trimmed. */
  public int minAvailableVersion() {
    return record.getMinAvailableVersion();
  }

  public int firstVersion() {
    return Math.max(1, minAvailableVersion());
  }

  public int latestVersion() {
    return firstVersion() + versionCount() - 1;
  }

  public int versionCount() {
    return record.getVersionsCount();
  }

  public boolean hasVersion(long number) {
    return number >= firstVersion() && number <= latestVersion();
  }

  public long created(int version) {
    return version(version).getCreated();
  }

  public boolean isExhausted(int version) {
    return version(version).getExhausted();
  }

  /** What {@link #encrypt} adds to a plaintext. */
  public int overheadBytes(int version) {
    return idOf(version).length + Crypto.NONCE_BYTES + Crypto.TAG_BYTES;
  }

  /** Empty for an imported version, whose ciphertexts work in Vault too. */
  private byte[] idOf(int version) {
    return isImported(version) ? new byte[0] : ByteBuffer.allocate(ID_BYTES).putInt(version(version).getId()).array();
  }

  /** The version's ID, followed by AES-GCM under a random nonce: nonce, ciphertext, tag. */
  public byte[] encrypt(int version, byte[] context, byte[] associatedData, byte[] plaintext) {
    try (SecretBytes key = keyFor(version, context)) {
      return ByteBuffer.allocate(overheadBytes(version) + plaintext.length).put(idOf(version))
          .put(Crypto.encrypt(key, associatedData, plaintext)).array();
    }
  }

  /** Whether {@code encrypted}, of at least {@link #overheadBytes}, begins with the ID of this version. */
  public boolean hasIdOf(int version, byte[] encrypted) {
    return isImported(version) || ByteBuffer.wrap(encrypted).getInt() == version(version).getId();
  }

  /** Reverses {@link #encrypt}; the caller wipes the result. */
  public byte[] decrypt(int version, byte[] context, byte[] associatedData, byte[] encrypted)
      throws DecryptionException {
    try (SecretBytes key = keyFor(version, context)) {
      return Crypto.decrypt(key, associatedData, encrypted, idOf(version).length);
    }
  }

  private SecretBytes keyFor(int version, byte[] context) {
    if (!isDerived()) {
      return material(version);
    }
    try (SecretBytes material = material(version)) {
      if (isImported(version)) {
        return Crypto.derive(material, new byte[0], context, keyBytes());
      }
      // HKDF pads a salt with zeros, so two contexts could otherwise share a key.
      return Crypto.derive(material, Crypto.sha256(context), Labels.TRANSIT_CONTEXT);
    }
  }

  private SecretBytes material(int version) {
    return SecretBytes.copyAndWipe(materialOf(version(version)).toByteArray());
  }

  private static ByteString materialOf(TransitKeyRecord.Version version) {
    if (!version.getImportedMaterial().isEmpty()) {
      return version.getImportedMaterial();
    }
    return isDerived(version) ? version.getDerivationMaterial() : version.getMaterial();
  }

  private TransitKeyRecord.Version version(int number) {
    return record.getVersions(number - firstVersion());
  }

  @Override
  public void close() {
    Crypto.wipe(content);
  }
}
