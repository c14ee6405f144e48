package io.spike.nexus.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.spike.store.metadata.HolderKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Date;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.bcpg.ArmoredOutputStream;
import org.bouncycastle.bcpg.BCPGInputStream;
import org.bouncycastle.bcpg.PacketFormat;
import org.bouncycastle.bcpg.PublicKeyAlgorithmTags;
import org.bouncycastle.bcpg.PublicKeyPacket;
import org.bouncycastle.bcpg.sig.KeyFlags;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.PGPSignature;
import org.bouncycastle.openpgp.PGPSignatureSubpacketVector;
import org.bouncycastle.openpgp.api.OpenPGPCertificate;
import org.bouncycastle.openpgp.api.OpenPGPCertificate.OpenPGPComponentKey;
import org.bouncycastle.openpgp.api.OpenPGPKeyReader;
import org.bouncycastle.openpgp.operator.bc.BcKeyFingerprintCalculator;
import org.jspecify.annotations.Nullable;

/** Reads the OpenPGP public keys of holders. Throws {@link IllegalArgumentException} with a clause that quotes no input. */
public final class OpenPgpKeys {

  public static final int MAX_BYTES = 512 * 1024;

  private static final String EXPORT = "'gpg --armor --export-options export-minimal --export FINGERPRINT'";
  private static final String ARMOR = "-----BEGIN PGP ";
  private static final String PRIVATE = "this is a private key, which only its holder may have; use the output of "
      + EXPORT;
  private static final Pattern ADDRESS = Pattern.compile("(?<![^<\\s])[^<>@\\s]{1,64}@[^<>@\\s]{1,190}");
  private static final int MAX_ADDRESSES = 8;
  private static final int MIN_RSA_BITS = 2048;
  private static final int MAX_RSA_BITS = 16_384;
  private static final int ENCRYPTS = KeyFlags.ENCRYPT_COMMS | KeyFlags.ENCRYPT_STORAGE;
  /** The number of this algorithm in GnuPG. */
  private static final int KYBER = 8;
  /** A new key is not valid yet if the clock of its holder's machine is ahead. */
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

  /** A key that its primary key has bound for encryption. */
  private record Candidate(PGPPublicKey key, Optional<Instant> expiry) {}

  private OpenPgpKeys() {}

  /** Returns the one public key in an armored or binary file, so that nothing else in it is sent to a server. */
  public static String toArmored(byte[] file) {
    try {
      return parse(file).toAsciiArmoredString(PacketFormat.ROUNDTRIP, ArmoredOutputStream.builder().clearHeaders());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Verifies the self-signatures, and selects the newest encryption key that is valid, as GnuPG does. If there is none,
   * the result is revoked if the registered subkey is, or every subkey for encryption.
   *
   * @param registered the holder's present key; null for a new holder
   */
  public static HolderKey read(String armored, Instant now, @Nullable HolderKey registered) {
    OpenPGPCertificate certificate = parse(armored.getBytes(UTF_8));
    Date at = Date.from(now.plus(CLOCK_SKEW));
    String fingerprint = HexFormat.of().withUpperCase().formatHex(certificate.getFingerprint());
    List<String> addresses = certificate.getAllUserIds().stream()
        .flatMap(id -> ADDRESS.matcher(id.getUserId().toLowerCase(Locale.ROOT)).results()).map(found -> found.group())
        .distinct().limit(MAX_ADDRESSES).toList();
    Candidate selected = candidates(certificate, at)
        .filter(
            each -> isSupported(each.key) && !each.key.hasRevocation() && each.expiry.filter(now::isAfter).isEmpty())
        .max(Comparator.comparing(each -> each.key.getCreationTime())).orElse(null);
    List<PGPPublicKey> subkeys = certificate.getSubkeys().values().stream().map(OpenPGPComponentKey::getPGPPublicKey)
        .filter(OpenPgpKeys::isMeantForEncryption).toList();
    if (certificate.getPrimaryKey().getPGPPublicKey().hasRevocation()
        || (selected == null && isRevoked(subkeys, registered))) {
      return new HolderKey(fingerprint, ByteString.EMPTY, addresses, 0, true);
    }
    if (selected == null) {
      throw new IllegalArgumentException("key " + fingerprint + describeUnusable(subkeys));
    }
    try {
      HolderKey key = new HolderKey(fingerprint,
          ByteString.copyFrom(selected.key.getPublicKeyPacket().getEncoded(PacketFormat.CURRENT)),
          addresses,
          selected.expiry.map(Instant::getEpochSecond).orElse(0L), false);
      var _ = OpenPgpMessages.encrypt(key, new byte[1]);
      return key;
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage() + "; create a key with GnuPG's defaults", e);
    }
  }

  private static Stream<Candidate> candidates(OpenPGPCertificate certificate, Date at) {
    Stream<Candidate> bound = certificate.getEncryptionKeys(at).stream()
        .map(key -> new Candidate(key.getPGPPublicKey(), expiryOf(key, at)));
    OpenPGPComponentKey primary = certificate.getPrimaryKey();
    if (!primary.isBoundAt(at)) {
      return bound;
    }
    return Stream.concat(bound, certificate.getSubkeys().values().stream().map(OpenPGPComponentKey::getPGPPublicKey)
        .flatMap(subkey -> MixedVersionBinding.find(primary.getPGPPublicKey(), subkey, at.toInstant()).stream()
            .map(PGPSignature::getHashedSubPackets).filter(binding -> (binding.getKeyFlags() & ENCRYPTS) != 0)
            .map(binding -> new Candidate(subkey, Stream.concat(expiryOf(primary, at).stream(),
                Stream.of(binding.getKeyExpirationTime()).filter(seconds -> seconds != 0)
                    .map(subkey.getCreationTime().toInstant()::plusSeconds))
                .min(Comparator.naturalOrder())))));
  }

  /** The algorithm does not decide this: a smart card's subkeys for signing and authentication may be RSA too. */
  private static boolean isMeantForEncryption(PGPPublicKey subkey) {
    int flags = 0;
    for (var bindings = subkey.getSignaturesOfType(PGPSignature.SUBKEY_BINDING); bindings.hasNext();) {
      PGPSignatureSubpacketVector hashed = bindings.next().getHashedSubPackets();
      flags |= hashed == null ? 0 : hashed.getKeyFlags();
    }
    return flags == 0 ? subkey.isEncryptionKey() : (flags & ENCRYPTS) != 0;
  }

  private static boolean isRevoked(List<PGPPublicKey> subkeys, @Nullable HolderKey registered) {
    List<String> revoked = subkeys.stream().filter(PGPPublicKey::hasRevocation)
        .map(subkey -> HexFormat.of().withUpperCase().formatHex(subkey.getFingerprint())).toList();
    return !revoked.isEmpty() && (revoked.size() == subkeys.size()
        || (registered != null && (registered.isRevoked() || revoked.contains(encryptionFingerprint(registered)))));
  }

  private static String describeUnusable(List<PGPPublicKey> subkeys) {
    String add = "'gpg --quick-add-key FINGERPRINT cv25519 encr'";
    if (subkeys.stream().anyMatch(subkey -> !subkey.hasRevocation() && subkey.getAlgorithm() == KYBER)) {
      return " has a Kyber subkey, which SPIKE does not support, and no other valid encryption key; add one with "
          + add;
    }
    return " has expired, or has no encryption key with an elliptic curve or at least " + MIN_RSA_BITS
        + " bits of RSA; extend it with 'gpg --quick-set-expire', or add one with " + add;
  }

  private static Optional<Instant> expiryOf(OpenPGPComponentKey key, Date at) {
    return Stream.of(key, key.getCertificate().getPrimaryKey())
        .flatMap(each -> Stream.ofNullable(each.getKeyExpirationDateAt(at))).map(Date::toInstant)
        .min(Comparator.naturalOrder());
  }

  private static boolean isSupported(PGPPublicKey key) {
    return switch (key.getAlgorithm()) {
      case PublicKeyAlgorithmTags.RSA_GENERAL ->
        key.getBitStrength() >= MIN_RSA_BITS && key.getBitStrength() <= MAX_RSA_BITS;
      case PublicKeyAlgorithmTags.ECDH, PublicKeyAlgorithmTags.X25519, PublicKeyAlgorithmTags.X448 -> true;
      default -> false;
    };
  }

  private static OpenPGPCertificate parse(byte[] file) {
    if (file.length > MAX_BYTES) {
      throw new IllegalArgumentException("the key is larger than " + MAX_BYTES + " bytes; use the output of " + EXPORT);
    }
    // The file may be binary, so this cannot be strict.
    String text = new String(file, UTF_8);
    if (text.contains("PRIVATE KEY")) {
      throw new IllegalArgumentException(PRIVATE);
    }
    int start = text.indexOf(ARMOR);
    List<OpenPGPCertificate> keys = parseAll(start < 0
        ? file
        : text.substring(start).lines().map(String::strip).collect(Collectors.joining("\n", "", "\n")).getBytes(UTF_8));
    if (keys.stream().anyMatch(OpenPGPCertificate::isSecretKey)) {
      throw new IllegalArgumentException(PRIVATE);
    }
    if (keys.size() != 1 || start != text.lastIndexOf(ARMOR)) {
      throw new IllegalArgumentException(
          (keys.isEmpty() ? "this is not an intact OpenPGP public key" : "there are several keys")
              + "; use the output of " + EXPORT + ", saved as UTF-8");
    }
    return keys.getFirst();
  }

  private static List<OpenPGPCertificate> parseAll(byte[] encoded) {
    try {
      return new OpenPGPKeyReader().parseKeysOrCertificates(encoded);
    } catch (IOException | RuntimeException _) {
      // The parser reports malformed packets with many kinds of exceptions.
      return List.of();
    }
  }

  /**
   * The fingerprint of the key that shards are encrypted to; empty if that is revoked or malformed. Unlike the stored
   * fingerprint of the primary key, a compromised node cannot have falsified it.
   */
  public static String encryptionFingerprint(HolderKey key) {
    try {
      return HexFormat.of().withUpperCase().formatHex(encryptionKeyOf(key).getFingerprint());
    } catch (IOException | PGPException | RuntimeException _) {
      return "";
    }
  }

  /** Whether shards would be encrypted to one of GnuPG's Curve448 keys. */
  public static boolean isCurve448(HolderKey key) {
    try {
      return !key.isRevoked() && Curve448Encryption.isNeededFor(encryptionKeyOf(key));
    } catch (IOException | PGPException _) {
      return false;
    }
  }

  static PGPPublicKey encryptionKeyOf(HolderKey key) throws IOException, PGPException {
    try (BCPGInputStream packet = new BCPGInputStream(key.encryptionKey().newInput())) {
      return new PGPPublicKey((PublicKeyPacket) packet.readPacket(), new BcKeyFingerprintCalculator());
    }
  }
}
