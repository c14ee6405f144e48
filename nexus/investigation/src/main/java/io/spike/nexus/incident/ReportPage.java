package io.spike.nexus.incident;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.Incident;
import io.spike.api.IncidentChecklist;
import io.spike.api.IncidentEvent;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentReport;
import io.spike.api.access.EscapedIds;
import io.spike.api.wire.Codecs;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes a report as one HTML page without scripts or external content. The signature covers all that a reader sees. */
final class ReportPage {

  private static final String HEAD = """
      <!DOCTYPE html><!-- %s -->
      <html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
      <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
      <title>Incident %s</title>
      <style>
      body { font: 15px/1.45 system-ui, sans-serif; margin: 2rem auto; max-width: 72rem; padding: 0 1rem; color: #1b1f24 }
      table { border-collapse: collapse; width: 100%% } tr { break-inside: avoid }
      th, td { border-bottom: 1px solid #d0d7de; padding: .4rem .6rem; text-align: left; vertical-align: top }
      td, code { overflow-wrap: anywhere } small { color: #57606a } .open { color: #b42318; font-weight: 600 }
      h1 { overflow-wrap: anywhere } h2 { margin: 2rem 0 .5rem } h2 small { font-size: 1rem; font-weight: 400; margin-left: .5rem }
      .items { table-layout: fixed } ul { margin: 0; padding-left: 1.2rem } summary { cursor: pointer; margin: .5rem 0 }
      @media print { details::details-content { content-visibility: visible } }
      </style></head><body><main>
      """;

  private static final String TRUST = """
      <h2>What this page proves</h2>
      <p>Check it with <code>spike audit verify FILE --log-key @log.key</code>, and a key that you got from
      <code>spike audit key</code> yourself. This page names the key <code>%s</code>. Any change to the file fails the check.</p>
      <p><b>Proved:</b> the opening, each person's decision and the closing are in the cluster's signed log, with their authors,
      times and reasons.</p>
      <p><b>The cluster's statement:</b> the subject, the items and their states, that the list is complete, which items a decision
      covers, and the evidence. The cluster signed these at %s, for its state at position %s. Proving them would disclose other
      people's activity.</p>
      <p><b>A person's word:</b> whatever is confirmed, accepted or marked as not secret. The cluster has not checked it.</p>
      </main>
      """;

  private final StringBuilder html = new StringBuilder();
  private final IncidentChecklist checklist;

  private ReportPage(IncidentChecklist checklist) {
    this.checklist = checklist;
  }

  static String render(IncidentReport report, Incident incident, String logKey) {
    ReportPage page = new ReportPage(report.checklist());
    page.html.append(HEAD.formatted(IncidentReport.FORMAT, escape(incident.id())));
    page.writeSummary(incident);
    report.notes().forEach(note -> page.html.append("<p><b>Note:</b> ").append(escape(note)).append(".</p>\n"));
    page.checklist.sections().forEach(page::writeSection);
    page.writeCovered(report.items().stream().filter(item -> item.covered() && item.isSecret()).toList());
    page.html.append(TRUST.formatted(escape(logKey), time(report.created()), report.scanned()));
    // No text in the data can end its element or its line.
    String data = new String(Codecs.of(IncidentReport.class).encode(report), UTF_8).replace("<", "\\u003c");
    return page.html + IncidentReport.DATA_START + data + IncidentReport.DATA_END + "\n</body></html>\n";
  }

  private void writeSummary(Incident incident) {
    html.append("<h1>Incident ").append(escape(incident.id())).append(": ")
        .append(escape(EscapedIds.toReadable(incident.subject()))).append("</h1>\n<table>\n");
    writeField("State",
        incident.discarded()
            ? "Discarded as a mistake, because no record names the subject. Nothing was resolved."
            : (incident.isOpen() ? "<span class=\"open\">Open</span>: " : "Closed: ") + checklist.counts().describe());
    Instant since = incident.since();
    Instant until = incident.until();
    writeField("Period", "From " + (since == null ? "the beginning" : time(since)) + " to "
        + (until != null
            ? time(until)
            : incident.subjectType().equals("path") ? "the opening" : "the end of access"));
    writeField("Opened", describe(incident.opened()));
    if (!incident.isOpen()) {
      writeField(incident.discarded() ? "Discarded" : "Closed", describe(incident.closed()));
    }
    if (incident.reopened() != null) {
      writeField("Reopened", describe(incident.reopened()));
    }
    html.append("</table>\n");
  }

  private void writeField(String name, String valueHtml) {
    html.append("<tr><th scope=\"row\">").append(name).append("</th><td>").append(valueHtml).append("</td></tr>\n");
  }

  /** Accepted risks are not folded, because they are what an auditor looks for. */
  private void writeSection(IncidentChecklist.Section section) {
    html.append("<h2>").append(section.title()).append(" <small>").append(section.progress()).append("</small></h2>\n");
    writeTable(
        Stream.concat(section.unresolved().stream(), section.rows().stream().filter(IncidentItem::isAccepted))
            .toList());
    List<IncidentItem> resolved = section.rows().stream()
        .filter(row -> row.state() == IncidentItem.State.RESOLVED && !row.isAccepted()).toList();
    if (!resolved.isEmpty()) {
      writeFolded(resolved.size() + " resolved", resolved);
    }
  }

  private void writeCovered(List<IncidentItem> secrets) {
    if (!secrets.isEmpty()) {
      html.append("<h2>Affected secrets</h2>\n");
      writeFolded("The secrets and copies that had these credentials", secrets);
    }
  }

  private void writeFolded(String summary, List<IncidentItem> items) {
    html.append("<details><summary>").append(summary).append("</summary>\n");
    writeTable(items);
    html.append("</details>\n");
  }

  private void writeTable(List<IncidentItem> items) {
    if (items.isEmpty()) {
      return;
    }
    html.append("<table class=\"items\">\n<tr><th>Item</th><th>What happened</th><th>State</th></tr>\n");
    items.forEach(this::writeRow);
    html.append("</table>\n");
  }

  private void writeRow(IncidentItem item) {
    html.append("<tr><td><b>").append(escape(EscapedIds.toReadable(item.name()))).append("</b><br><small>")
        .append(escape(item.kind())).append(' ').append(item.id()).append("</small>");
    if (!item.places().isEmpty()) {
      html.append(item.places().stream().map(place -> "<li><code>" + escape(place.label()) + "</code></li>").distinct()
          .collect(Collectors.joining("", "<ul>", "</ul>")));
    }
    Instant last = item.last();
    html.append("</td><td>").append(escape(item.detail())).append("<br><small>")
        .append(last == null || item.count() == 0 ? "" : "last at " + time(last))
        .append(checklist.originOf(item).map(via -> escape(" through " + via.kind() + " " + via.name())).orElse(""))
        .append("</small></td><td>").append(state(item)).append(item.resolution() == null ? "" : ": ")
        .append(describe(item.resolution())).append("</td></tr>\n");
  }

  private static String state(IncidentItem item) {
    return switch (item.basis()) {
      case IncidentItem.EVIDENCE -> "Evidence";
      case IncidentItem.CONFIRMED -> "Confirmed";
      case IncidentItem.ACCEPTED -> "<span class=\"open\">Accepted while still exposed</span>";
      default -> "<span class=\"open\">Not resolved: " + item.state().wire() + "</span>";
    };
  }

  private static String describe(@Nullable IncidentEvent event) {
    if (event == null) {
      return "";
    }
    String who = event.actor().isEmpty()
        ? "the cluster"
        : event.login().isEmpty() ? EscapedIds.toReadable(event.actor()) : event.login();
    return (event.reason().isEmpty() ? "" : escape(event.reason()) + "<br>") + "<small>" + escape(who) + ", "
        + time(event.time())
        + (event.position() == null ? "" : ", position " + event.position()) + "</small>";
  }

  private static String time(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /** Control and formatting characters could reorder or hide text. */
  private static String escape(String text) {
    StringBuilder out = new StringBuilder();
    text.codePoints().forEach(c -> {
      if (Character.isISOControl(c) || Character.getType(c) == Character.FORMAT) {
        out.append("\\u%04x".formatted(c));
      } else if ("<>&\"'".indexOf(c) >= 0) {
        out.append("&#").append(c).append(';');
      } else {
        out.appendCodePoint(c);
      }
    });
    return out.toString();
  }
}
