package io.spike.raft.write;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;

/**
 * A Raft entry that this node is appending, with a future for the encoded results of the writes in it. Ratis passes
 * this same object to the leader's state machine, which completes the future.
 */
public record AppendMessage(ByteString entry, CompletableFuture<byte[]> outcomes) implements Message {

  @Override
  public ByteString getContent() {
    return entry;
  }

  /** Shows only the size, since Ratis logs messages. */
  @Override
  public String toString() {
    return entry.size() + " bytes";
  }
}
