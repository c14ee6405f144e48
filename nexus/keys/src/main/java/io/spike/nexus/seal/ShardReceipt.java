package io.spike.nexus.seal;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The outcome of submitting a Shamir shard of the root key or of a tenant-held key, as sent between nodes. Holds
 * nothing secret.
 *
 * @param collected the number of valid shards that the leader holds
 * @param remaining how many more it needs
 * @param restored whether the key is restored
 * @param message a reason or advice for the submitter; empty for none
 */
public record ShardReceipt(Status status, int collected, int remaining, boolean restored, String message) {

  /** The outcome. */
  public enum Status {
    /** Accepted, now or earlier. */
    ACCEPTED,
    /** The shard is invalid, or there is nothing to restore. */
    REFUSED, NOT_READY, NOT_LEADER
  }

  static final ShardReceipt ALREADY_UNSEALED = new ShardReceipt(Status.REFUSED, 0, 0, true,
      "the cluster already has its root key; there is nothing to restore");

  /** Whether a shard was refused only because the key needs none. */
  boolean isAlreadyUnsealed() {
    return status == Status.REFUSED && restored;
  }

  static ShardReceipt of(Status status, String message) {
    return new ShardReceipt(status, 0, 0, false, message);
  }

  byte[] encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(status.ordinal());
      out.writeShort(collected);
      out.writeShort(remaining);
      out.writeBoolean(restored);
      out.writeUTF(message);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Reads {@link #encode}; throws {@link IllegalArgumentException} for anything else. */
  static ShardReceipt decode(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      int status = in.readUnsignedByte();
      if (status >= Status.values().length) {
        throw new IllegalArgumentException("shard response has unknown status " + status);
      }
      return new ShardReceipt(Status.values()[status], in.readUnsignedShort(), in.readUnsignedShort(), in.readBoolean(),
          in.readUTF());
    } catch (IOException _) {
      throw new IllegalArgumentException("truncated shard response");
    }
  }
}
