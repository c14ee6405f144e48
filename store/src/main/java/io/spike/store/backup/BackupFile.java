package io.spike.store.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.checkpoint.SignedCheckpoint;
import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.Ed25519;
import io.spike.store.files.DamagedException;
import io.spike.store.log.ChunkVerifier;
import io.spike.store.log.LogChunk;
import io.spike.store.log.LogCopy;
import io.spike.store.log.LogState;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;

/**
 * The backup file format: a header line; each {@link LogChunk} prefixed by its length (u32); a zero; the log's signed
 * checkpoint (u32 length and text, empty if no key was available); a signature over the SHA-256 of everything before it
 * (64 bytes, zeros if unsigned); and the SHA-256 of everything before that. Stateless.
 *
 * <p>It contains what a node has on disk: ciphertext, blinded names, and keys wrapped by the root key.
 */
public final class BackupFile {

  private static final byte[] MAGIC = "spike backup 1\n".getBytes(UTF_8);
  /** Maximum chunk size: a row holds a value of at most 1 MiB plus overhead. */
  private static final int MAX_CHUNK_BYTES = 4 << 20;
  private static final int MAX_CHECKPOINT_BYTES = 4096;
  private static final int HASH_BYTES = 32;

  /** Signs with the log key. */
  public interface Signer {
    /** Signs the tree head. */
    SignedCheckpoint sign(io.spike.store.checkpoint.Checkpoint checkpoint);

    /** Signs a text, which must be distinguishable from everything else this key signs. */
    byte[] sign(byte[] text);
  }

  /** Receives the chunks of a backup as it is read. */
  @FunctionalInterface
  public interface Reader {
    /** Receives the next chunk and the proposal that restores it into an empty log. */
    void accept(LogChunk chunk, byte[] proposal) throws IOException;
  }

  private BackupFile() {}

  /**
   * Writes a backup; does not close {@code file}.
   *
   * @param signer empty if there is no key, as on a node that lost its peers
   */
  public static Backup write(LogCopy log, Optional<Signer> signer, OutputStream file) throws IOException {
    return write(log, Crypto.random(LogChunk.ID_BYTES), signer, file);
  }

  /** @param id with the same one, the upload of one file can resume that of another, so their rows must be equal */
  public static Backup write(LogCopy log, byte[] id, Optional<Signer> signer, OutputStream file) throws IOException {
    MessageDigest digest = Crypto.sha256();
    DataOutputStream out = new DataOutputStream(new DigestOutputStream(file, digest));
    ChunkVerifier verifier = new ChunkVerifier();
    out.write(MAGIC);
    log.writeChunks(id, chunk -> {
      verifier.accept(chunk);
      byte[] bytes = chunk.encode();
      out.writeInt(bytes.length);
      out.write(bytes);
    });
    out.writeInt(0);
    byte[] signedCheckpoint = signer.map(key -> sign(key, verifier)).orElse("").getBytes(UTF_8);
    out.writeInt(signedCheckpoint.length);
    out.write(signedCheckpoint);
    byte[] text = signedText(digest);
    out.write(signer.map(key -> key.sign(text)).orElse(new byte[Ed25519.SIGNATURE_BYTES]));
    out.flush();
    byte[] hash = copy(digest).digest();
    file.write(hash);
    return summarize(verifier, signer.isPresent(), hash);
  }

  private static String sign(Signer key, ChunkVerifier verifier) {
    try {
      return key.sign(verifier.checkpoint()).note();
    } catch (DamagedException e) {
      throw new IllegalStateException("the log copy has no final chunk", e);
    }
  }

  /**
   * Reads a whole backup and checks everything that needs no key: checksums, the Merkle tree and signatures. Do not
   * trust what {@code reader} received until this returns.
   *
   * @param file not closed
   * @throws DamagedException if the file is not a backup, is incomplete, or does not match its signature; the message
   *     is one clause
   */
  public static Backup read(InputStream file, Reader reader) throws IOException {
    MessageDigest digest = Crypto.sha256();
    DataInputStream in = new DataInputStream(new DigestInputStream(file, digest));
    ChunkVerifier verifier = new ChunkVerifier();
    try {
      if (!Arrays.equals(in.readNBytes(MAGIC.length), MAGIC)) {
        throw new DamagedException("the file is not a backup", null);
      }
      for (int length = readLength(in, MAX_CHUNK_BYTES); length > 0; length = readLength(in, MAX_CHUNK_BYTES)) {
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        LogChunk chunk = LogChunk.decode(bytes)
            .orElseThrow(() -> new DamagedException("the backup contains a malformed chunk", null));
        verifier.accept(chunk);
        reader.accept(chunk, bytes);
      }
      byte[] signedCheckpoint = new byte[readLength(in, MAX_CHECKPOINT_BYTES)];
      in.readFully(signedCheckpoint);
      byte[] text = signedText(digest);
      byte[] signature = new byte[Ed25519.SIGNATURE_BYTES];
      in.readFully(signature);
      byte[] expected = copy(digest).digest();
      byte[] hash = new byte[HASH_BYTES];
      in.readFully(hash);
      if (!Arrays.equals(expected, hash)) {
        throw new DamagedException("the backup's checksum does not match", null);
      }
      if (in.read() >= 0) {
        throw new DamagedException("the backup has trailing data", null);
      }
      if (signedCheckpoint.length > 0) {
        requireSigned(verifier, new String(signedCheckpoint, UTF_8), text, signature);
      }
      return summarize(verifier, signedCheckpoint.length > 0, hash);
    } catch (EOFException e) {
      throw new DamagedException("the backup is truncated", e);
    }
  }

  private static int readLength(DataInputStream in, int max) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > max) {
      throw new DamagedException("the backup contains a chunk with an invalid length", null);
    }
    return length;
  }

  private static void requireSigned(ChunkVerifier verifier, String signedCheckpoint, byte[] text, byte[] signature)
      throws DamagedException {
    byte[] key = verifier.state().requireCluster().logPublicKey();
    boolean checkpointMatches = SignedCheckpoint.parse(signedCheckpoint)
        .filter(note -> note.isSignedBy(key)).map(SignedCheckpoint::checkpoint)
        .map(signed -> signed.text()).equals(Optional.of(verifier.checkpoint().text()));
    if (!checkpointMatches || !Ed25519.verify(key, text, signature)) {
      throw new DamagedException("the backup's signature does not match its log key", null);
    }
  }

  /** The text to sign for everything written so far. Its prefix differs from that of any checkpoint. */
  private static byte[] signedText(MessageDigest digest) {
    byte[] hash = copy(digest).digest();
    byte[] text = Arrays.copyOf(MAGIC, MAGIC.length + hash.length);
    System.arraycopy(hash, 0, text, MAGIC.length, hash.length);
    return text;
  }

  private static MessageDigest copy(MessageDigest digest) {
    try {
      return (MessageDigest) digest.clone();
    } catch (CloneNotSupportedException e) {
      throw new IllegalStateException("this JDK's SHA-256 digest cannot be cloned", e);
    }
  }

  private static Backup summarize(ChunkVerifier verifier, boolean signed, byte[] hash) throws DamagedException {
    LogState state = verifier.state();
    Cluster cluster = state.requireCluster();
    return new Backup(cluster, state.position(), state.logTime(), signed, verifier.signedUpTo(), hash,
        verifier.archivedSegments(), verifier.origin());
  }
}
