package io.spike.client.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.AuditBundle;
import io.spike.api.Incident;
import io.spike.api.IncidentEvent;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentReport;
import io.spike.api.Position;
import io.spike.api.platform.Utf8Text;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codecs;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the signed page of an incident with only the log's public key. Specified in docs/reference/verify.md, section "Incident
 * reports". Stateless and thread-safe.
 */
public final class IncidentReportVerifier {

  private static final byte[] LABEL = "spike/v1/incident-report".getBytes(UTF_8);
  private static final Pattern SIGNATURE = Pattern.compile("<!-- signature ([A-Za-z0-9+/]{86}==) -->\\s*");

  private IncidentReportVerifier() {}

  /**
   * @param report the cluster's signed statement
   * @param steps the opening, the decisions and the closings, which are proved to be in the log
   */
  public record Proven(Incident incident, IncidentReport report, List<BundleVerifier.Proven> steps) {}

  /** Accepts a file whose line ends were converted, or that got a byte order mark, since neither changes what it shows. */
  public static Proven verify(byte[] file, VerifierKey key) throws UnprovenException {
    String text;
    try {
      text = Utf8Text.decode(file).replace("\r\n", "\n");
    } catch (Utf8Text.NotUtf8Exception e) {
      throw new UnprovenException(Objects.requireNonNull(e.getMessage()));
    }
    int end = text.lastIndexOf("<!-- signature ");
    Matcher signature = SIGNATURE.matcher(text.substring(Math.max(0, end)));
    if (!signature.matches()) {
      throw new UnprovenException("the page does not end with its signature; use the file from 'spike incident report',"
          + " not one that a browser has saved");
    }
    String page = text.substring(0, end);
    byte[] hash = Sha256.of(page.getBytes(UTF_8));
    if (!key.isValidSignature(ByteBuffer.allocate(LABEL.length + hash.length).put(LABEL).put(hash).array(),
        Base64.getDecoder().decode(signature.group(1)))) {
      throw new UnprovenException("the page was changed, or does not belong to log " + key.name());
    }
    IncidentReport report = dataOf(page);
    Incident incident = report.incident();
    if (incident == null || !report.format().equals(IncidentReport.FORMAT)) {
      throw new UnprovenException("the page is not in format " + IncidentReport.FORMAT);
    }
    Map<Long, BundleVerifier.Proven> steps = new LinkedHashMap<>();
    for (AuditBundle proof : report.proofs()) {
      steps.put(proof.sequence(), BundleVerifier.verify(proof, key));
    }
    Stream<IncidentEvent> decisions = Stream.concat(report.items().stream(), report.credentials().stream())
        .filter(item -> !item.basis().equals(IncidentItem.EVIDENCE)).map(IncidentItem::resolution);
    List<IncidentEvent> events = Stream.concat(Stream.of(incident.opened(), incident.closed()), decisions)
        .filter(Objects::nonNull).toList();
    for (IncidentEvent event : events) {
      Position position = event.position();
      if (!isProof(position == null ? null : steps.get(position.sequence()), event, incident)) {
        throw new UnprovenException("a decision in the page does not match the log");
      }
    }
    return new Proven(incident, report, List.copyOf(steps.values()));
  }

  private static IncidentReport dataOf(String page) throws UnprovenException {
    String line = page.lines().filter(each -> each.startsWith(IncidentReport.DATA_START)).findFirst()
        .orElseThrow(() -> new UnprovenException("the page has no data"));
    try {
      return Codecs.of(IncidentReport.class).decode(line
          .substring(IncidentReport.DATA_START.length(), line.length() - IncidentReport.DATA_END.length())
          .getBytes(UTF_8));
    } catch (BadMessageException e) {
      throw new UnprovenException("cannot parse the page's data: " + e.getMessage());
    }
  }

  /** An entry's reason is its action, and then what the person wrote. */
  private static boolean isProof(BundleVerifier.@Nullable Proven entry, IncidentEvent event, Incident incident) {
    return entry != null && event.actor().equals(entry.record().actor()) && event.login().equals(entry.login())
        && event.time().equals(Instant.parse(entry.record().time()))
        && event.reason().equals(String.valueOf(entry.record().reason()).replaceFirst("^[a-z]+(: |$)", ""))
        && ("incidents/" + incident.id().substring(incident.id().indexOf('/') + 1)).equals(entry.record().path());
  }
}
