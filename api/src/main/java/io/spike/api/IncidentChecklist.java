package io.spike.api;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** An incident's to-do list: its credentials, and the items that they do not cover. Immutable. */
public final class IncidentChecklist {

  /** The name of the section whose rows are folded. */
  public static final String SETTINGS = "settings";

  private static final Set<String> ACCESS_KINDS = Set.of("login", "svid", "secret-ids", "tokens");

  private final Map<String, IncidentItem> byId = new LinkedHashMap<>();
  private final List<IncidentItem> access = new ArrayList<>();
  private final List<IncidentItem> replacements = new ArrayList<>();
  private final List<IncidentItem> settings = new ArrayList<>();
  private final List<IncidentItem> reviews = new ArrayList<>();

  /** The rows that need one kind of work. */
  public record Section(String name, String title, List<IncidentItem> rows) {

    public Section {
      rows = List.copyOf(rows);
    }

    public List<IncidentItem> unresolved() {
      return rows.stream().filter(row -> row.state() != IncidentItem.State.RESOLVED).toList();
    }

    /** Such as {@code 3 of 5 resolved, 1 accepted risk}. */
    public String progress() {
      IncidentCounts counts = IncidentCounts.of(rows);
      return counts.resolved() + " of " + rows.size() + " resolved" + counts.describeAccepted();
    }
  }

  public IncidentChecklist(List<IncidentItem> items, List<IncidentItem> credentials) {
    // A credential can be in both lists.
    Stream.concat(credentials.stream(), items.stream()).forEach(item -> byId.putIfAbsent(item.id(), item));
    for (IncidentItem item : byId.values()) {
      if (item.covered()) {
        continue;
      }
      if (ACCESS_KINDS.contains(item.kind())) {
        access.add(item);
      } else if (item.setting()) {
        settings.add(item);
      } else if (item.isCredential() || (item.isSecret() && credentials.isEmpty() && item.places().isEmpty())) {
        // Auditors list secrets instead of credentials.
        replacements.add(item);
      } else {
        reviews.add(item);
      }
    }
  }

  /** The sections that have rows, in the order in which to work through them. */
  public List<Section> sections() {
    return Stream.of(new Section("access", "Access to end", access),
        new Section("credentials", "Credentials to replace", replacements),
        new Section(SETTINGS, "Probably settings", settings), new Section("review", "Things to review", reviews))
        .filter(section -> !section.rows().isEmpty()).toList();
  }

  /** The sections for a response. */
  public List<IncidentSection> describe() {
    return sections().stream().map(each -> new IncidentSection(each.name(), each.title(),
        each.rows().stream().map(IncidentItem::id).toList(), IncidentCounts.of(each.rows()))).toList();
  }

  public List<IncidentItem> rows() {
    return Stream.of(access, replacements, settings, reviews).flatMap(List::stream).toList();
  }

  public IncidentCounts counts() {
    return IncidentCounts.of(rows());
  }

  /** Whether the subject may still be able to read new values. */
  public boolean hasUnresolvedAccess() {
    return access.stream().anyMatch(row -> row.state() != IncidentItem.State.RESOLVED);
  }

  /** The only item through which the subject got this one. */
  public Optional<IncidentItem> originOf(IncidentItem item) {
    return Optional.ofNullable(byId.get(item.via()));
  }
}
