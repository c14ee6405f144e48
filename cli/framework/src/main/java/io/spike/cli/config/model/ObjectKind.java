package io.spike.cli.config.model;

import io.spike.cli.line.CommandException;
import java.util.List;
import java.util.Optional;

/** A kind of configuration object. Implementations are stateless. */
public interface ObjectKind {

  /** The value of {@code kind} in a file. */
  String name();

  ObjectType type();

  default Values normalize(Values values) throws CommandException {
    return new Values(type().normalize("", values.map()));
  }

  default String nameOf(Values values) {
    return values.text("name");
  }

  default String tenantOf(Values values) {
    return values.text("tenant");
  }

  /** Checks what the type cannot express, and returns the fields as the server would spell them. */
  default Values validate(Values desired) throws CommandException {
    return desired;
  }

  /** All objects of an existing tenant. Throws instead of returning some. */
  List<StoredObject> read(Cluster cluster, String tenant) throws CommandException;

  /** Whether the object has only the settings that hold without it. */
  default boolean isImplicit(Values values) {
    return false;
  }

  /** Adds what the server keeps or supplies, so that it does not show as drift. */
  default Values complete(Values desired, Values stored) throws CommandException {
    return desired;
  }

  /** What of an object cannot be compared with the cluster. */
  default Optional<String> comparisonWarning(Values desired) {
    return Optional.empty();
  }

  /** Checks a creation or update, and returns how to make it. Writes nothing. */
  Step prepareWrite(Cluster cluster, ObjectChange change) throws CommandException;

  /** Throws if this kind's steps cannot succeed in this order. */
  default void checkOrder(List<Step> steps) throws CommandException {}

  /** Called only for an object without a {@link StoredObject#keepReason}. */
  default Step prepareRemoval(Cluster cluster, ObjectChange change) throws CommandException {
    throw new IllegalStateException(name() + " is never pruned");
  }
}
