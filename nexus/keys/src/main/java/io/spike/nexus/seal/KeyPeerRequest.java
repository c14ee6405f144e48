package io.spike.nexus.seal;

import io.spike.store.crypto.SecretBytes;
import io.spike.store.proposal.Caller;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A request between nodes that carries or concerns a key or a Shamir shard. The code that encodes one must wipe bytes
 * that contain a secret.
 */
sealed interface KeyPeerRequest {

  /**
   * A shard for the leader; the response is a {@link ShardReceipt}. The receiver must close {@code shard}.
   *
   * @param tenant the tenant whose tenant-held key it belongs to; 0 for the root key
   */
  record SubmitShard(int tenant, int index, SecretBytes shard, Caller caller,
      long timeoutMillis, String label) implements KeyPeerRequest {}

  /**
   * The root key for a sealed node, to use once it has applied the log entry {@code sequence}. The response is one
   * byte, 1 if it is unsealed.
   */
  record InstallKey(long sequence, SecretBytes key) implements KeyPeerRequest {}

  /**
   * How many recovery shards the leader of {@code term} holds; the response is the previously known count. Not secret.
   */
  record ShardsHeld(long term, int shards) implements KeyPeerRequest {}

  /**
   * Requests a tenant-held key; the response is its bytes, or empty if the node lacks it. The request is not secret.
   */
  record GetTenantKey(int tenant) implements KeyPeerRequest {}

  /** The length of a shard and of a root key, in bytes. */
  int KEY_BYTES = 32;
  int SUBMIT_SHARD = 1;
  int INSTALL_KEY = 2;
  int SHARDS_HELD = 3;
  /**
   * The type byte of {@link SubmitShard} for a tenant-held key; followed by the tenant, then the same fields as for the
   * root key.
   */
  int SUBMIT_TENANT_SHARD = 4;
  int GET_TENANT_KEY = 5;

  /** The wire form; the caller must wipe it. */
  default byte[] encode() {
    return switch (this) {
      case SubmitShard t -> {
        byte[] id = utf8(t.caller.spiffeId());
        byte[] rule = utf8(t.caller.policy());
        byte[] address = utf8(t.caller.address());
        byte[] presenter = utf8(t.caller.presenter());
        byte[] login = utf8(t.caller.login());
        byte[] label = utf8(t.label);
        ByteBuffer out = ByteBuffer
            .allocate(1 + (t.tenant == 0 ? 0 : 4) + 2 + 8 + KEY_BYTES + 12 + id.length + rule.length
                + address.length + presenter.length + login.length + label.length);
        if (t.tenant == 0) {
          out.put((byte) SUBMIT_SHARD);
        } else {
          out.put((byte) SUBMIT_TENANT_SHARD).putInt(t.tenant);
        }
        out.putShort((short) t.index).putLong(t.timeoutMillis);
        t.shard.use(out::put);
        for (byte[] text : new byte[][]{id, rule, address, presenter, login, label}) {
          out.putShort((short) text.length).put(text);
        }
        yield out.array();
      }
      case InstallKey t -> {
        ByteBuffer out = ByteBuffer.allocate(1 + 8 + KEY_BYTES).put((byte) INSTALL_KEY).putLong(t.sequence);
        t.key.use(out::put);
        yield out.array();
      }
      case GetTenantKey t -> ByteBuffer.allocate(1 + 4).put((byte) GET_TENANT_KEY).putInt(t.tenant).array();
      case ShardsHeld t ->
        ByteBuffer.allocate(1 + 8 + 2).put((byte) SHARDS_HELD).putLong(t.term).putShort((short) t.shards).array();
    };
  }

  /** Reads {@link #encode}; throws {@link IllegalArgumentException} for anything else, quoting nothing. */
  static KeyPeerRequest decode(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      int kind = in.readUnsignedByte();
      if (kind == SUBMIT_SHARD || kind == SUBMIT_TENANT_SHARD) {
        int tenant = kind == SUBMIT_SHARD ? 0 : in.readInt();
        int index = in.readUnsignedShort();
        long timeoutMillis = in.readLong();
        byte[] shard = in.readNBytes(KEY_BYTES);
        try {
          Caller caller = new Caller(readText(in), readText(in), readText(in), readText(in), readText(in));
          return new SubmitShard(tenant, index, secret(shard), caller, timeoutMillis, readText(in));
        } finally {
          Arrays.fill(shard, (byte) 0);
        }
      }
      if (kind == INSTALL_KEY) {
        long sequence = in.readLong();
        return new InstallKey(sequence, secret(in.readNBytes(KEY_BYTES)));
      }
      if (kind == GET_TENANT_KEY) {
        return new GetTenantKey(in.readInt());
      }
      if (kind == SHARDS_HELD) {
        return new ShardsHeld(in.readLong(), in.readUnsignedShort());
      }
      throw new IllegalArgumentException("unknown seal task type " + kind);
    } catch (IOException _) {
      throw new IllegalArgumentException("truncated seal task message");
    }
  }

  private static SecretBytes secret(byte[] bytes) {
    if (bytes.length != KEY_BYTES) {
      throw new IllegalArgumentException("truncated seal task message");
    }
    return SecretBytes.copyAndWipe(bytes);
  }

  private static String readText(DataInputStream in) throws IOException {
    byte[] text = new byte[in.readUnsignedShort()];
    in.readFully(text);
    return new String(text, StandardCharsets.UTF_8);
  }

  private static byte[] utf8(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
