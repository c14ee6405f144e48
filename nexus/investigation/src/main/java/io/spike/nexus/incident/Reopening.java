package io.spike.nexus.incident;

import io.spike.api.IncidentEvent;
import io.spike.api.IncidentItem;
import io.spike.api.access.EscapedIds;
import io.spike.nexus.log.Clocks;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * When and why a closed incident became open again.
 *
 * @param closing the entry that had closed it
 * @param entry the one after that; 0 if only the running scan has noticed
 * @param items those that were added or reopened then
 */
record Reopening(long closing, boolean wasDiscarded, long entry, List<Long> items) {

  private static final int MAX_NAMED = 3;

  /** Of an incident that this scan shows as open. */
  static Optional<Reopening> of(StoredIncident incident, ScanRows rows) {
    return !incident.isClosed()
        ? incident.reopening()
        : Optional.of(new Reopening(incident.closingEntry(), incident.isDiscarded(), 0, rows.all().entrySet().stream()
            .filter(row -> row.getValue().state() != IncidentItem.State.RESOLVED).map(Map.Entry::getKey).toList()));
  }

  /** An incident stores no names, so they come from the rows that the viewer may see. */
  IncidentEvent describe(ScanContext scan, ScanRows rows) {
    Map<Long, IncidentItem> all = rows.all();
    List<Long> visible = items.stream().filter(all::containsKey).toList();
    List<Long> listed = visible.stream().filter(id -> !Objects.requireNonNull(all.get(id)).covered()).toList();
    List<Long> causes = listed.isEmpty() ? visible : listed;
    String reason = causes.stream().limit(MAX_NAMED).map(id -> {
      IncidentItem row = Objects.requireNonNull(all.get(id));
      return row.kind() + " " + EscapedIds.toReadable(row.name())
          + (scan.incident().item(id).orElseThrow().isOlderThan(closing) ? " was exposed again" : " was found");
    }).collect(Collectors.joining(", "))
        + (causes.size() > MAX_NAMED ? ", and " + (causes.size() - MAX_NAMED) + " more" : "");
    return new IncidentEvent("", "", Clocks.instant(entry == 0 ? scan.now() : scan.names().timeOf(entry)),
        wasDiscarded
            ? "the subject turned out to exist"
            : reason.isEmpty() ? "a scan found something that is not shown here" : reason,
        null);
  }
}
