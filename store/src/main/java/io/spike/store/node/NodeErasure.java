package io.spike.store.node;

import io.spike.store.crypto.Crypto;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Fields;
import io.spike.store.entry.Header;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * How far one node is known to have purged destroyed secrets and keys from its files on disk. Immutable.
 *
 * @param node its name
 * @param purgedUpTo its files hold nothing that entries up to this sequence removed
 * @param lastSequence sequence of the entry with its newest report
 */
public record NodeErasure(String node, long purgedUpTo, long lastSequence) {

  private static final int FORMAT = 1;

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
  private static final String LABEL = "spike/v1/node";

  /** Whether this is a valid node name: 1 to 63 letters, digits, dots, underscores and hyphens. */
  public static boolean isValidNodeName(String node) {
    return NAME.matcher(node).matches();
  }

  /** The stream of a node: SHA-256 of a label and its name, cut to 16 bytes, so that a sealed node can name it too. */
  public static BlindedName stream(String node) {
    byte[] hash = Crypto.sha256(LABEL.getBytes(StandardCharsets.US_ASCII), node.getBytes(StandardCharsets.US_ASCII));
    return BlindedName.of(Arrays.copyOf(hash, BlindedName.BYTES));
  }

  /** The state after an entry of the stream. */
  public static NodeErasure evolve(Header header, NodeEvent.NodeErased event) {
    return new NodeErasure(event.node(), event.upTo(), header.sequence());
  }

  /** The stored form, as specified in docs/reference/verify.md. */
  public byte[] encode() {
    byte[] name = node.getBytes(StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(2 + 8 + 8 + 2 + name.length).putShort((short) FORMAT).putLong(purgedUpTo)
        .putLong(lastSequence)
        .putShort((short) name.length).put(name).array();
  }

  /** Reads what {@link #encode} wrote; throws {@link IllegalArgumentException} for an unknown format. */
  public static NodeErasure decode(byte[] stored) {
    ByteBuffer in = ByteBuffer.wrap(stored);
    Fields.requireFormat(in, FORMAT, "node head");
    long purgedUpTo = in.getLong();
    long lastSequence = in.getLong();
    byte[] name = new byte[in.getShort()];
    in.get(name);
    return new NodeErasure(new String(name, StandardCharsets.US_ASCII), purgedUpTo, lastSequence);
  }
}
