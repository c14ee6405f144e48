package io.spike.raft.membership;

import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import io.spike.raft.peer.PeerName;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the announcements (identity and address) that nodes send every second if they want to join, have joined or
 * have moved. Thread-safe.
 */
public final class NodeAnnouncements {

  /** A node is considered gone this long after its last announcement. */
  private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /**
   * A node's identity and address. Wire format: u8 whether it is admitted, u16 length of the name, its name as {@link
   * PeerName} writes it, its address.
   *
   * @param address the {@code host:port} at which its peers reach it
   * @param admitted whether an operator has admitted it
   */
  public record Announcement(PeerName node, String address, boolean admitted) {

    public byte[] encode() {
      byte[] name = node.toString().getBytes(StandardCharsets.UTF_8);
      byte[] addressBytes = address.getBytes(StandardCharsets.UTF_8);
      return ByteBuffer.allocate(1 + Short.BYTES + name.length + addressBytes.length).put((byte) (admitted ? 1 : 0))
          .putShort((short) name.length).put(name).put(addressBytes).array();
    }

    /** Reads what {@link #encode} wrote; throws {@link UnavailableException} for anything else. */
    public static Announcement decode(byte[] content) throws UnavailableException {
      try {
        ByteBuffer in = ByteBuffer.wrap(content);
        boolean admitted = in.get() == 1;
        byte[] name = new byte[in.getShort()];
        in.get(name);
        byte[] addressBytes = new byte[in.remaining()];
        in.get(addressBytes);
        return new Announcement(PeerName.parse(new String(name, StandardCharsets.UTF_8)),
            new String(addressBytes, StandardCharsets.UTF_8), admitted);
      } catch (RuntimeException _) {
        throw new UnavailableException(Reason.NOT_LEADER, "malformed join announcement");
      }
    }
  }

  private record ReceivedAnnouncement(Announcement announcement, long receivedNanos) {}

  private final Map<String, ReceivedAnnouncement> received = new ConcurrentSkipListMap<>();

  public void record(Announcement announcement) {
    received.put(announcement.node().name(), new ReceivedAnnouncement(announcement, System.nanoTime()));
  }

  /** The named node's recent announcement; empty if there is none. */
  public Optional<Announcement> find(String name) {
    return Optional.ofNullable(received.get(name)).filter(NodeAnnouncements::isRecent)
        .map(ReceivedAnnouncement::announcement);
  }

  /** All recent announcements, sorted by name. */
  public List<Announcement> all() {
    return received.values().stream().filter(NodeAnnouncements::isRecent).map(ReceivedAnnouncement::announcement)
        .toList();
  }

  private static boolean isRecent(ReceivedAnnouncement entry) {
    return System.nanoTime() - entry.receivedNanos < MAX_AGE_NANOS;
  }
}
