package io.spike.nexus.backup;

import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.bouncycastle.bcpg.PublicKeyPacket;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.PGPSignature;
import org.bouncycastle.openpgp.operator.PGPContentVerifier;
import org.bouncycastle.openpgp.operator.bc.BcPGPContentVerifierBuilderProvider;

/**
 * Verifies the binding of a subkey that has another version than its primary key. GnuPG gives only its Curve448 and
 * Kyber keys version 5, and hashes each key in the form of its own version. Bouncy Castle hashes both in that of the
 * signature, and so rejects the binding.
 */
final class MixedVersionBinding {

  private static final Set<Integer> VERSIONS = Set.of(PublicKeyPacket.VERSION_4, PublicKeyPacket.LIBREPGP_5);
  private static final Set<Integer> HASHES = Set.of(HashAlgorithmTags.SHA256, HashAlgorithmTags.SHA384,
      HashAlgorithmTags.SHA512);

  private MixedVersionBinding() {}

  /** The newest valid binding that was made up to {@code at}; empty also if the keys have the same version. */
  static Optional<PGPSignature> find(PGPPublicKey primary, PGPPublicKey subkey, Instant at) {
    List<PGPSignature> bindings = new ArrayList<>();
    if (VERSIONS.equals(Set.copyOf(List.of(primary.getVersion(), subkey.getVersion())))) {
      subkey.getSignaturesOfType(PGPSignature.SUBKEY_BINDING).forEachRemaining(bindings::add);
    }
    return bindings.stream()
        .filter(binding -> binding.hasSubpackets() && HASHES.contains(binding.getHashAlgorithm())
            && !binding.getCreationTime().toInstant().isAfter(at) && isValid(binding, primary, subkey))
        .max(Comparator.comparing(PGPSignature::getCreationTime))
        // GnuPG lets the subkey expire, and never its binding.
        .filter(binding -> binding.getHashedSubPackets().getSignatureExpirationTime() == 0);
  }

  private static boolean isValid(PGPSignature binding, PGPPublicKey primary, PGPPublicKey subkey) {
    try {
      PGPContentVerifier verifier = new BcPGPContentVerifierBuilderProvider()
          .get(binding.getKeyAlgorithm(), binding.getHashAlgorithm()).build(primary);
      try (DataOutputStream signed = new DataOutputStream(verifier.getOutputStream())) {
        write(primary, signed);
        write(subkey, signed);
        signed.write(binding.getSignatureTrailer());
      }
      return verifier.verify(binding.getSignature());
    } catch (IOException | PGPException | RuntimeException _) {
      // The library reports malformed signatures with many kinds of exceptions.
      return false;
    }
  }

  private static void write(PGPPublicKey key, DataOutputStream signed) throws IOException {
    byte[] contents = key.getPublicKeyPacket().getEncodedContents();
    if (key.getVersion() == PublicKeyPacket.VERSION_4) {
      signed.writeByte(0x99);
      signed.writeShort(contents.length);
    } else {
      signed.writeByte(0x9a);
      signed.writeInt(contents.length);
    }
    signed.write(contents);
  }
}
