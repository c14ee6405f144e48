package io.spike.cli.config.model;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The difference in one object.
 *
 * @param object as it is defined or, for a removal, stored
 * @param before empty for a creation
 * @param after empty for a removal
 * @param version of {@code before}
 */
public record ObjectChange(Action action, ConfigObject object, Values before, Values after, long version) {

  public enum Action {
    CREATE, UPDATE, REMOVE
  }

  public String tenant() {
    return object.tenant();
  }

  public String name() {
    return object.name();
  }

  public boolean isCreation() {
    return action == Action.CREATE;
  }

  public boolean changes(String... fields) {
    return Stream.of(fields).anyMatch(field -> !Objects.equals(before.map().get(field), after.map().get(field)));
  }

  public List<FieldChange> fields() {
    return FieldChange.between(before.without("tenant", "name"), after.without("tenant", "name"));
  }
}
