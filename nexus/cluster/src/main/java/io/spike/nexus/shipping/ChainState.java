package io.spike.nexus.shipping;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the leader knows about the target, and tells the other nodes. Texts are empty if all is well.
 *
 * @param uploaded where the next increment starts; there may be gaps before it
 * @param chained the last entry that a verified backup and its increments reach
 * @param base the last entry of that backup
 * @param uploadError why nothing can be uploaded now
 * @param checkError why the target's content is not known
 * @param brokenBackup the newest verified backup, if its chain does not reach {@code uploaded}
 * @param gap why {@code chained} cannot advance
 */
record ChainState(long uploaded, long chained, long base, String uploadError, String checkError, String brokenBackup,
    String gap) {

  static final long UNKNOWN = -1;
  static final ChainState INITIAL = new ChainState(UNKNOWN, UNKNOWN, 0, "", "", "", "");

  ChainState withUploadError(String error) {
    return new ChainState(uploaded, chained, base, error, checkError, brokenBackup, gap);
  }

  ChainState withCheckError(String error) {
    return new ChainState(uploaded, chained, base, uploadError, error, brokenBackup, gap);
  }

  ChainState withPositions(long nextUploaded, long nextChained) {
    return new ChainState(nextUploaded, nextChained, base, uploadError, checkError, brokenBackup, gap);
  }

  Optional<String> problem() {
    return Stream.of(uploadError, checkError, gap).filter(text -> !text.isEmpty()).findFirst();
  }

  /** Append new fields, which older nodes ignore. */
  byte[] encode() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeLong(uploaded);
    out.writeLong(chained);
    out.writeLong(base);
    for (String text : List.of(uploadError, checkError, brokenBackup, gap)) {
      out.writeUTF(text);
    }
    return bytes.toByteArray();
  }

  static ChainState decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    return new ChainState(in.readLong(), in.readLong(), in.readLong(), in.readUTF(), in.readUTF(), in.readUTF(),
        in.readUTF());
  }
}
