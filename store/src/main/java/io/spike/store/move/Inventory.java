package io.spike.store.move;

import io.spike.store.proto.MovedInventory;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Describes what a chunk of a tenant export covers, so that the destination can find the items that the source lacks.
 *
 * @param ranges for each section, the names of which the chunk has all
 * @param manualItems the state of each item that is moved by hand, by its name
 * @param isSuspended in the last chunk, whether the tenant was suspended throughout the export
 * @param isWithoutHistory whether the audit history was left out on request
 */
public record Inventory(Map<Section, Range> ranges, SortedMap<String, String> manualItems, boolean isSuspended,
    boolean isWithoutHistory) {

  /** The kinds of item, each exported in the order of their names. The ordinals are part of the format. */
  public enum Section {
    SECRETS, KEYS, POLICIES, MANUAL_ITEMS, SCOPES
  }

  /** The names above {@code after}, up to and including {@code last}, which is empty at the end of a section. */
  public record Range(String after, Optional<String> last) {

    public boolean contains(String name) {
      return name.compareTo(after) > 0 && last.map(end -> name.compareTo(end) <= 0).orElse(true);
    }
  }

  MovedInventory toProto() {
    MovedInventory.Builder out = MovedInventory.newBuilder().setSuspended(isSuspended)
        .setWithoutHistory(isWithoutHistory);
    new TreeMap<>(ranges).forEach((section, range) -> {
      MovedInventory.Range.Builder added = out.addRangesBuilder().setSection(section.ordinal()).setAfter(range.after);
      range.last.ifPresent(added::setLast);
    });
    manualItems.forEach((name, state) -> out.addManualItemsBuilder().setName(name).setState(state));
    return out.build();
  }

  /** Throws {@link IllegalArgumentException} for a section that this version could not compare. */
  static Inventory of(MovedInventory in) {
    Map<Section, Range> ranges = new EnumMap<>(Section.class);
    for (MovedInventory.Range range : in.getRangesList()) {
      if (range.getSection() < 0 || range.getSection() >= Section.values().length) {
        throw new IllegalArgumentException("it contains an unknown kind of item; upgrade this cluster");
      }
      ranges.put(Section.values()[range.getSection()],
          new Range(range.getAfter(), range.hasLast() ? Optional.of(range.getLast()) : Optional.empty()));
    }
    SortedMap<String, String> items = new TreeMap<>();
    in.getManualItemsList().forEach(item -> items.put(item.getName(), item.getState()));
    return new Inventory(ranges, items, in.getSuspended(), in.getWithoutHistory());
  }
}
