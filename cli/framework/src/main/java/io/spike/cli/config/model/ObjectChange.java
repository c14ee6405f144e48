package io.spike.cli.config.model;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
    CREATE, UPDATE, REMOVE;

    public String sign() {
      return switch (this) {
        case CREATE -> "+";
        case UPDATE -> "~";
        case REMOVE -> "-";
      };
    }
  }

  /** The creation or update that leads to {@code after}; empty if there is no difference. */
  public static Optional<ObjectChange> between(ConfigObject object, @Nullable StoredObject stored, Values after) {
    if (stored == null)
      return Optional.of(new ObjectChange(Action.CREATE, object, Values.NONE, after, 0));
    return stored.values().equals(after)
        ? Optional.empty()
        : Optional.of(new ObjectChange(Action.UPDATE, object, stored.values(), after, stored.version()));
  }

  public static ObjectChange removal(ObjectKind kind, StoredObject stored) {
    return new ObjectChange(Action.REMOVE, new ConfigObject(kind, stored.values(), "the cluster"), stored.values(),
        Values.NONE, stored.version());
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
