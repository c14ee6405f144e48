package io.spike.raft.history;

import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.jspecify.annotations.Nullable;

/**
 * Carries the sender's {@link History} (the ID of its Raft log) in Ratis' requests. Ratis has no extension point for
 * headers, so it is a protobuf field that Ratis does not define, which older versions ignore.
 */
public final class HistoryHeader {

  private static final int FIELD_NUMBER = 1000;

  private HistoryHeader() {}

  public static RaftRpcRequestProto add(RaftRpcRequestProto request, History history) {
    UnknownFieldSet.Field field = UnknownFieldSet.Field.newBuilder()
        .addLengthDelimited(ByteString.copyFromUtf8(history.encode())).build();
    return request.toBuilder().setUnknownFields(UnknownFieldSet.newBuilder().addField(FIELD_NUMBER, field).build())
        .build();
  }

  /** Null if the sender runs an older version. */
  public static @Nullable History read(RaftRpcRequestProto request) {
    List<ByteString> values = request.getUnknownFields().getField(FIELD_NUMBER).getLengthDelimitedList();
    return values.isEmpty() ? null : History.decode(values.getFirst().toStringUtf8());
  }
}
