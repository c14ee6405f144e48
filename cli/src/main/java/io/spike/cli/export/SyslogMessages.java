package io.spike.cli.export;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.api.LogEntry;
import io.spike.api.wire.LogCodecs;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/**
 * Formats audit log entries as syslog (RFC 5424) messages that fit the default size limit of receivers: one for each
 * access record (an audited request) in an entry. A message that is still too long is split into fragments.
 */
final class SyslogMessages {

  /** With the header. rsyslog truncates at 8096 bytes by default, and RFC 5425 recommends that receivers accept 8192. */
  static final int MAX_BYTES = 8000;

  /** Facility 13, log audit; severity 6, informational. */
  private static final String PRIORITY = "<110>1 ";
  /** As Base64 this leaves room for the longest header and the fields of a fragment. */
  private static final int FRAGMENT_BYTES = 5400;

  private final String host;

  /** @param host the name of this machine; left out where RFC 5424 does not allow it */
  SyslogMessages(String host) {
    this.host = host.matches("[!-~]{1,255}") ? host : "-";
  }

  List<byte[]> of(LogEntry entry) {
    if (entry.accesses().isEmpty())
      return messages(entry, entry.time(), 0);
    return entry.accesses().stream()
        .flatMap(access -> messages(entry.withAccesses(List.of(access)), access.time(), access.number()).stream())
        .toList();
  }

  private List<byte[]> messages(LogEntry entry, Instant time, long recordNumber) {
    byte[] line = LogCodecs.line(entry);
    byte[] unfragmented = message(time, "audit", line);
    if (unfragmented.length <= MAX_BYTES)
      return List.of(unfragmented);
    List<byte[]> fragments = new ArrayList<>();
    int count = Math.ceilDiv(line.length, FRAGMENT_BYTES);
    for (int i = 0; i < count; i++) {
      byte[] data = Arrays.copyOfRange(line, i * FRAGMENT_BYTES, Math.min(line.length, (i + 1) * FRAGMENT_BYTES));
      String json = "{\"position\":\"" + entry.position() + "\",\"number\":" + recordNumber + ",\"fragment\":" + (i + 1)
          + ",\"fragments\":" + count + ",\"data\":\"" + Base64.getEncoder().encodeToString(data) + "\"}";
      fragments.add(message(time, "audit-fragment", json.getBytes(US_ASCII)));
    }
    return fragments;
  }

  private byte[] message(Instant time, String id, byte[] json) {
    byte[] header = (PRIORITY + time.truncatedTo(ChronoUnit.MICROS) + " " + host + " spike - " + id + " - ")
        .getBytes(US_ASCII);
    return ByteBuffer.allocate(header.length + json.length).put(header).put(json).array();
  }
}
