package io.spike.api.wire;

import io.spike.api.audit.AuditLine;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/**
 * Writes an audit stream for log collectors: one JSON line per completed request, in the format of the original Go
 * SPIKE, with caller and resource filled in. Thread-safe.
 *
 * <p>The resource can be omitted if the lines go somewhere that must not see secret names; the request ID
 * ({@code TrailID}) and position locate it in the event log.
 *
 * <p>Requests never wait for the reader. A few megabytes are buffered; further lines are dropped and replaced by a line
 * that counts them.
 */
public final class AuditStream implements AutoCloseable {

  private static final int MAX_WAITING_BYTES = 4 << 20;

  private final BoundedLines lines;
  private final boolean includeResources;
  private volatile String component = "";

  /** Where lines go. */
  @FunctionalInterface
  public interface Sink {
    /**
     * Writes one or more newline-terminated UTF-8 lines. May block. If it throws, the lines count as dropped and the
     * next write begins with a newline.
     */
    void write(byte[] lines) throws IOException;
  }

  /**
   * @param sink called by a single thread
   * @param includeResources whether lines include the resource
   */
  public AuditStream(Sink sink, boolean includeResources) {
    this(sink, includeResources, MAX_WAITING_BYTES);
  }

  AuditStream(Sink sink, boolean includeResources, int maxWaitingBytes) {
    this.lines = new BoundedLines("audit-stream", sink, maxWaitingBytes, this::gapLine);
    this.includeResources = includeResources;
  }

  /** Writes to standard output, which nothing else may use. */
  public static AuditStream toStandardOutput(boolean includeResources) {
    AuditStream stream = new AuditStream(new FileOutputStream(FileDescriptor.out)::write, includeResources);
    ProcessOutput.register(stream.lines);
    return stream;
  }

  /** Reports one request without blocking. */
  public void tell(AuditLine entry) {
    component = entry.component();
    lines.add(encode(includeResources ? entry : entry.withoutResource()));
  }

  /** The total number of requests dropped because the lines were not read or could not be written. */
  public long dropped() {
    return lines.dropped();
  }

  /** Flushes for up to two seconds. No request may be reported afterwards. */
  @Override
  public void close() {
    lines.close();
  }

  boolean await(Duration limit) {
    return lines.await(limit);
  }

  private byte[] gapLine(long droppedCount) {
    Instant now = Instant.now();
    JsonOutput out = new JsonOutput().beginObject().name("time").time(now);
    out.name("audit").beginObject().name("Component").string(component).name("Timestamp").time(now);
    out.name("Action").string("gap").name("State").string("audit-errored");
    out.name("Err")
        .string("requests were dropped from the audit stream because its consumer was too slow or a write failed");
    out.name("Dropped").number(droppedCount);
    return out.endObject().endObject().finishLine();
  }

  private static byte[] encode(AuditLine line) {
    JsonOutput out = new JsonOutput().beginObject().name("time").time(line.begun().plus(line.took()));
    out.name("audit").beginObject();
    out.name("Component").string(line.component()).name("TrailID").string(line.trail());
    out.name("Timestamp").time(line.begun()).name("UserID").string(line.user());
    out.name("Action").string(line.action()).name("Path").string(line.path());
    out.name("Resource").string(line.resource()).name("SessionID").string("");
    out.name("State").string(line.error().isEmpty() ? "audit-success" : "audit-errored");
    out.name("Err").string(line.error()).name("Duration").number(line.took().toNanos());
    out.name("Address").string(line.address()).name("Status").number(line.status());
    out.name("Rule").string(line.rule()).name("Position").string(line.position());
    out.name("Tenant").string(line.tenant());
    if (!line.presenter().isEmpty()) {
      out.name("Presenter").string(line.presenter());
    }
    if (!line.login().isEmpty()) {
      out.name("Login").string(line.login());
    }
    return out.endObject().endObject().finishLine();
  }
}
