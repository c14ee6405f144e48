package io.spike.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.spike.store.checkpoint.Checkpoint;
import io.spike.store.checkpoint.LogKey;
import io.spike.store.checkpoint.SignedCheckpoint;
import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Ed25519;
import io.spike.store.crypto.Hpke;
import io.spike.store.crypto.Labels;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.log.LogPosition;
import io.spike.store.log.LogStore;
import io.spike.store.move.ExportSource;
import io.spike.store.move.ImportKey;
import io.spike.store.move.TenantChunk;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proto.SignedTenantPart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.function.Supplier;

/**
 * Protects the chunks of a tenant export: signs them with this cluster's log signing key and encrypts them for the
 * destination cluster, or decrypts and verifies those addressed to this cluster. Thread-safe; throws
 * {@link SealedException} while the store is sealed.
 */
public final class TenantChunks {

  private final LogStore log;
  private final Supplier<UnsealedState> unsealed;

  TenantChunks(LogStore log, Supplier<UnsealedState> unsealed) {
    this.log = log;
    this.unsealed = unsealed;
  }

  /** This cluster's public key for tenant imports. */
  public ImportKey importKey() {
    return new ImportKey(cluster().sealPublicKey());
  }

  private Cluster cluster() {
    Cluster cluster = log.state().cluster();
    if (cluster == null) {
      throw new SealedException("the cluster is not initialized");
    }
    return cluster;
  }

  /**
   * Describes the source of the chunks that export a tenant as of an entry.
   *
   * @param sequence an entry that this node has applied
   * @param fileId {@link ExportSource#FILE_ID_BYTES} bytes, the same for all chunks of one file
   */
  public ExportSource buildExportSource(String tenant, long sequence, byte[] fileId) {
    Cluster cluster = cluster();
    String name = Checkpoint.origin(cluster);
    try (SecretBytes key = unsealed.get().keys().logKey()) {
      String signedHead = SignedCheckpoint.sign(new Checkpoint(name, sequence, log.tree().root(sequence)),
          cluster.logPublicKey(), key).note();
      return new ExportSource(LogKey.verifierKey(name, cluster.logPublicKey()), signedHead,
          new LogPosition(cluster.clusterEpoch(), sequence),
          log.latestTimeOf(sequence), tenant, fileId);
    } catch (DecryptionException e) {
      throw new IllegalStateException("cannot unwrap the log key: " + e.getMessage(), e);
    }
  }

  /** Signs and encrypts a chunk; the caller keeps ownership of it. */
  public byte[] encrypt(TenantChunk chunk, ImportKey recipient) {
    byte[] content = chunk.encode();
    byte[] signed = {};
    try (SecretBytes key = unsealed.get().keys().logKey()) {
      signed = SignedTenantPart.newBuilder().setPart(UnsafeByteOperations.unsafeWrap(content))
          .setSignature(ByteString.copyFrom(Ed25519.sign(key, signedText(recipient, content)))).build().toByteArray();
      return Hpke.encrypt(recipient.publicKey(), Labels.TENANT_PART.bytes(), signed);
    } catch (DecryptionException e) {
      throw new IllegalStateException("cannot unwrap the log key: " + e.getMessage(), e);
    } finally {
      Crypto.wipe(content);
      Crypto.wipe(signed);
    }
  }

  /**
   * Signs the statement that, of the entries from {@code first} to {@code last}, exactly {@code sequences} belong to
   * the tenant.
   *
   * @param root the root of the checkpoint, which identifies the log
   * @param removed how many entries of the range no longer exist, and may have belonged to the tenant
   * @return 64 bytes
   */
  public byte[] signHistory(byte[] root, int tenant, long first, long last, Collection<Long> sequences, long removed) {
    byte[] label = Labels.HISTORY.bytes();
    ByteBuffer text = ByteBuffer
        .allocate(label.length + root.length + 4 + 8 * ((removed == 0 ? 2 : 4) + sequences.size())).put(label)
        .put(root).putInt(tenant).putLong(first).putLong(last);
    sequences.forEach(text::putLong);
    if (removed != 0) {
      // No entry has the sequence 0, so this cannot be read as part of the list.
      text.putLong(0).putLong(removed);
    }
    try (SecretBytes key = unsealed.get().keys().logKey()) {
      return Ed25519.sign(key, text.array());
    } catch (DecryptionException e) {
      throw new IllegalStateException("cannot unwrap the log key: " + e.getMessage(), e);
    }
  }

  /** The signed text. Its prefix differs from everything else that the log key signs. */
  private static byte[] signedText(ImportKey recipient, byte[] content) {
    byte[] label = Labels.TENANT_PART.bytes();
    byte[] hash = Crypto.sha256(content);
    return ByteBuffer.allocate(label.length + recipient.publicKey().length + hash.length).put(label)
        .put(recipient.publicKey()).put(hash).array();
  }

  /**
   * Decrypts a chunk addressed to this cluster and verifies its signature against the key that it names. The caller
   * must decide whether to trust that key.
   *
   * @throws DecryptionException if either fails; the message is one clause
   */
  TenantChunk decrypt(byte[] encrypted) throws DecryptionException {
    byte[] signed;
    try (SecretBytes key = unsealed.get().keys().sealTimeKey()) {
      signed = Hpke.decrypt(key, Labels.TENANT_PART.bytes(), encrypted);
    }
    byte[] content = {};
    try {
      var stream = UnsafeByteOperations.unsafeWrap(signed).newCodedInput();
      stream.enableAliasing(true);
      SignedTenantPart in = SignedTenantPart.parseFrom(stream);
      content = in.getPart().toByteArray();
      TenantChunk chunk = TenantChunk.decode(content);
      if (!isSigned(chunk.source(), signedText(importKey(), content), in.getSignature().toByteArray())) {
        chunk.close();
        throw new DecryptionException("the signature does not match the source cluster's log key");
      }
      return chunk;
    } catch (IOException _) {
      throw new DecryptionException("not a tenant export chunk");
    } finally {
      Crypto.wipe(signed);
      Crypto.wipe(content);
    }
  }

  private static boolean isSigned(ExportSource source, byte[] text, byte[] signature) {
    return SignedCheckpoint.parse(source.checkpoint()).filter(signedHead -> {
      String name = signedHead.checkpoint().origin();
      return LogKey.publicKey(name, source.logKey())
          .filter(key -> signedHead.isSignedBy(key) && Ed25519.verify(key, text, signature)).isPresent();
    }).filter(signedHead -> signedHead.checkpoint().size() >= source.position().sequence()).isPresent();
  }
}
