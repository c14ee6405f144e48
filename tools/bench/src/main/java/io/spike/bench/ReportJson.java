package io.spike.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes a {@link Report} as JSON, one object per round. Rates are per second; times are in milliseconds unless the
 * field name says seconds.
 */
final class ReportJson {

  private static final JsonFactory JSON = new JsonFactory();
  private static final double MILLIS_PER_SECOND = 1000;
  private static final double[] PERCENTILES = {50, 90, 99, 99.9};

  private ReportJson() {}

  /** Writes the file, replacing any existing one. */
  static void write(Report report, Instant now, Path file) throws BenchException {
    try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), Files.newOutputStream(file))) {
      out.writeStartObject();
      out.writeStringProperty("time", now.toString());
      out.writeNumberProperty("cpus", Runtime.getRuntime().availableProcessors());
      out.writeStringProperty("operation", report.operation());
      out.writeStringProperty("cluster", report.cluster());
      out.writeNumberProperty("valueBytes", report.valueBytes());
      out.writeArrayPropertyStart("measured");
      for (Series series : report.allSeries()) {
        series.rounds().forEach(round -> write(out, series.key(), round));
      }
      out.writeEndArray();
      out.writeEndObject();
    } catch (IOException e) {
      throw new BenchException("--json " + file + " cannot be written: " + e.getMessage(), e);
    }
  }

  private static void write(JsonGenerator out, String seriesName, Round round) {
    out.writeStartObject();
    out.writeStringProperty("what", seriesName);
    out.writeNumberProperty("inFlight", round.inFlight());
    out.writeNumberProperty("completed", round.completedCount());
    out.writeNumberProperty("rate", round.rate());
    for (double percentile : PERCENTILES) {
      String name = percentile == Math.rint(percentile)
          ? Long.toString((long) percentile)
          : Double.toString(percentile);
      out.writeNumberProperty("p" + name, round.latencyMillis(percentile));
    }
    out.writeNumberProperty("max", round.latencyMillis(100));
    round.usage().ifPresent(used -> {
      out.writeNumberProperty("serversCpuSeconds", used.serverCpuTime().toMillis() / MILLIS_PER_SECOND);
      out.writeNumberProperty("clientCpuSeconds", used.clientCpuTime().toMillis() / MILLIS_PER_SECOND);
      if (used.diskBytesWritten() >= 0)
        out.writeNumberProperty("writtenBytes", used.diskBytesWritten());
      out.writeNumberProperty("residentBytes", used.residentBytes());
    });
    out.writeObjectPropertyStart("errors");
    round.errors().forEach(out::writeNumberProperty);
    out.writeEndObject();
    out.writeEndObject();
  }
}
