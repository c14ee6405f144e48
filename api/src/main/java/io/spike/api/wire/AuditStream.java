package io.spike.api.wire;

import io.spike.api.AuditLine;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/**
 * Tells every answered request in one line of JSON, in the shape of SPIKE's audit lines with caller and resource filled
 * in (spike-go.md section 10.1). Thread-safe.
 *
 * <p>What a request is about can be left out, for lines that end where names of secrets must not: trail and position
 * find it in the log.
 *
 * <p>Requests never wait for who reads the lines. Some megabytes of them may wait instead; what comes then is dropped, and a line
 * in its place says how many requests it leaves out.
 */
public final class AuditStream implements AutoCloseable {

  private static final int MAX_WAITING_BYTES = 4 << 20;

  private final BoundedLines lines;
  private final boolean resources;
  private volatile String component = "";

  /** Where lines go. */
  @FunctionalInterface
  public interface Sink {
    /**
     * Takes one line or more, each with its end, in UTF-8. May block. What it throws for counts as dropped, and what it takes next
     * begins with a line end.
     */
    void write(byte[] lines) throws IOException;
  }

  /**
   * Over a sink.
   *
   * @param sink called by one thread
   * @param resources whether lines name what requests are about
   */
  public AuditStream(Sink sink, boolean resources) {
    this(sink, resources, MAX_WAITING_BYTES);
  }

  AuditStream(Sink sink, boolean resources, int maxWaitingBytes) {
    this.lines = new BoundedLines("audit-stream", sink, maxWaitingBytes, this::gap);
    this.resources = resources;
  }

  /** Over standard output, which nothing else may be written to. */
  public static AuditStream toStandardOutput(boolean resources) {
    return new AuditStream(new FileOutputStream(FileDescriptor.out)::write, resources);
  }

  /** Tells of one request; returns at once. */
  public void tell(AuditLine about) {
    component = about.component();
    lines.add(encode(resources ? about : about.withoutResource()));
  }

  /** How many requests were left out since the beginning, since nobody read the lines or they could not be written. */
  public long dropped() {
    return lines.dropped();
  }

  /** Writes what waits, if that can be done within two seconds; nothing may be told any more. */
  @Override
  public void close() {
    lines.close();
  }

  boolean await(Duration limit) {
    return lines.await(limit);
  }

  private byte[] gap(long missing) {
    Instant now = Instant.now();
    JsonOutput out = new JsonOutput().beginObject().name("time").time(now);
    out.name("audit").beginObject().name("Component").string(component).name("Timestamp").time(now);
    out.name("Action").string("gap").name("State").string("audit-errored");
    out.name("Err").string("requests are left out here: the audit stream was not read quickly enough, or not written");
    out.name("Dropped").number(missing);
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
    return out.endObject().endObject().finishLine();
  }
}
