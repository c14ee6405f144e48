package io.spike.store.node;

import static io.spike.store.proposal.ProtoFields.require;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.Fields;
import io.spike.store.entry.MutableState;
import io.spike.store.entry.Header;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;
import java.nio.ByteBuffer;

/**
 * Events in which a node reports that it has purged destroyed data from its files. Each event is also the command that
 * proposes it.
 */
public sealed interface NodeEvent extends Event, Command {

  /**
   * This node's files no longer hold anything that entries up to {@code upTo} removed.
   *
   * @param node its name
   * @param upTo a sequence; 0 withdraws earlier reports, because the node received files from another node
   */
  record NodeErased(String node, long upTo) implements NodeEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.NODE_ERASED;
    }

    @Override
    public byte[] encodeData() {
      byte[] name = node.getBytes(US_ASCII);
      return Fields.putNodeName(ByteBuffer.allocate(8 + 2 + name.length).putLong(upTo), name).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getRecordErasureBuilder().setNode(node).setUpTo(upTo);
    }
  }

  @Override
  default Decision decide(LogView log) {
    return switch (this) {
      case NodeErased e -> {
        if (!log.stream().equals(NodeErasure.stream(e.node()))) {
          yield Decision.refuse(new Refusal.Malformed());
        }
        byte[] head = log.head();
        long known = head == null ? 0 : NodeErasure.decode(head).purgedUpTo();
        // 0 withdraws earlier reports, because the node received files from another node.
        boolean isNew = e.upTo() > known || e.upTo() == 0 && known > 0;
        yield isNew && e.upTo() <= log.sequence() ? Decision.accept(e) : Decision.refuse(new Refusal.NothingNew());
      }
    };
  }

  @Override
  default long lastSequence(byte[] head) {
    return NodeErasure.decode(head).lastSequence();
  }

  @Override
  default void evolve(Header header, MutableState state) {
    switch (this) {
      case NodeErased e -> state.putHead(NodeErasure.evolve(header, e).encode());
    }
  }

  static NodeEvent read(EntryKind kind, ByteBuffer in) {
    if (kind != EntryKind.NODE_ERASED) {
      throw new IllegalArgumentException("kind " + kind + " is not a node event");
    }
    long upTo = in.getLong();
    return new NodeErased(Fields.readNodeName(in), upTo);
  }

  static NodeEvent read(io.spike.store.proto.Command in) {
    require(in.hasRecordErasure() && NodeErasure.isValidNodeName(in.getRecordErasure().getNode()));
    return new NodeErased(in.getRecordErasure().getNode(), in.getRecordErasure().getUpTo());
  }
}
