package io.spike.nexus.incident;

import io.spike.store.entry.Header;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.incident.IncidentChange;
import io.spike.store.incident.IncidentChange.Opening;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The sum of an incident's entries. A scan adds to its items. Not thread-safe. */
final class StoredIncident {

  /** Beyond this, an incident has a gap in place of further items. */
  static final int MAX_ITEMS = 100_000;

  final IncidentId id;
  final Opening opening;
  private final Map<Long, Item> items = new LinkedHashMap<>();
  private final List<Long> steps = new ArrayList<>();
  private long head;
  private long closingEntry;
  private boolean isDiscarded;
  private @Nullable Reopening reopening;
  private boolean wasScanned;
  private boolean isTruncated;

  /** Without an entry, it is a preview. */
  StoredIncident(IncidentId id, Opening opening) {
    this.id = id;
    this.opening = opening;
    opening.findings().forEach(this::add);
  }

  void apply(IncidentChange change, Header entry) {
    long endedClosing = closingEntry;
    head = entry.sequence();
    closingEntry = change instanceof IncidentChange.Closing ? head : 0;
    switch (change) {
      case IncidentChange.Findings findings -> apply(findings);
      case IncidentChange.Decision decision -> {
        decision.confirmed()
            .forEach(item -> require(item).setDecision(new Item.Decision(head, entry.logTime(), false)));
        decision.accepted().forEach(item -> require(item).setDecision(new Item.Decision(head, entry.logTime(), true)));
        decision.marked().forEach(item -> require(item).setMarkReason(head));
        steps.add(head);
      }
      case Opening _ -> {
        items.values().forEach(item -> item.setChangedAt(head));
        steps.add(head);
      }
      case IncidentChange.Closing closing -> {
        isDiscarded = closing.isDiscarded();
        steps.add(head);
      }
    }
    if (endedClosing != 0 && closingEntry == 0) {
      reopening = new Reopening(endedClosing, isDiscarded, head, items.values().stream()
          .filter(item -> item.changedAt() == head).map(item -> item.finding.id()).toList());
    }
  }

  private void apply(IncidentChange.Findings findings) {
    wasScanned = true;
    for (Finding added : findings.added()) {
      Item item = items.computeIfAbsent(added.id(), _ -> new Item(added));
      if (item.changedAt() == 0 || added.exposesMoreThan(item.finding)) {
        item.setChangedAt(head);
      }
      item.finding.addAll(added);
    }
    for (long reopened : findings.reopened()) {
      require(reopened).reopen();
      require(reopened).setChangedAt(head);
    }
    findings.evidence().forEach((item, evidence) -> require(item).setEvidence(evidence));
  }

  private Item require(long item) {
    return Objects.requireNonNull(items.get(item));
  }

  /** Adds what a scan has found. */
  void add(Finding found) {
    Item known = items.get(found.id());
    if (known != null) {
      known.add(found);
    } else if (items.size() < MAX_ITEMS || found.kind() == Kind.GAP || found.kind() == Kind.CREDENTIAL) {
      items.put(found.id(), new Item(found));
    } else {
      isTruncated = true;
    }
  }

  Optional<Item> item(long item) {
    return Optional.ofNullable(items.get(item));
  }

  /** A copy, so that items can be added meanwhile. */
  List<Item> items(Kind... kinds) {
    Set<Kind> selected = kinds.length == 0 ? EnumSet.allOf(Kind.class) : EnumSet.copyOf(List.of(kinds));
    return items.values().stream().filter(item -> selected.contains(item.kind())).toList();
  }

  /** The entries of the opening, the decisions and the closings. */
  List<Long> steps() {
    return List.copyOf(steps);
  }

  /** Its last entry; 0 for a preview. */
  long head() {
    return head;
  }

  /** After a scan has stored its findings up to this entry. */
  void advanceTo(long entry) {
    head = entry;
    closingEntry = 0;
    wasScanned = true;
  }

  boolean isClosed() {
    return closingEntry != 0;
  }

  boolean isDiscarded() {
    return isClosed() && isDiscarded;
  }

  /** The last one that is stored. */
  Optional<Reopening> reopening() {
    return Optional.ofNullable(reopening);
  }

  long closingEntry() {
    return closingEntry;
  }

  boolean wasScanned() {
    return wasScanned;
  }

  boolean isTruncated() {
    return isTruncated;
  }
}
