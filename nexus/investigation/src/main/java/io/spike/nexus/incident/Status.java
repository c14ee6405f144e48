package io.spike.nexus.incident;

import io.spike.api.IncidentItem.State;
import io.spike.store.incident.IncidentChange.Evidence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What today's state says about an item, before any decision.
 *
 * @param evidence set exactly if the state is resolved
 * @param version of a secret
 */
record Status(State state, String name, String detail, List<String> commands, @Nullable Evidence evidence, long version,
    List<String> keys, List<String> validAccessors) {

  static Status of(State state, String name, String detail, List<String> commands) {
    return new Status(state, name, detail, commands, null, 0, List.of(), List.of());
  }

  static Status exposed(String name, String detail, String... commands) {
    return of(State.EXPOSED, name, detail, List.of(commands));
  }

  /** @param detail what the subject did */
  static Status resolved(String name, String detail, Evidence evidence) {
    return new Status(State.RESOLVED, name, detail, List.of(), evidence, 0, List.of(), List.of());
  }

  Status withVersion(long number, List<String> exposedKeys) {
    return new Status(state, name, detail, commands, evidence, number, exposedKeys, validAccessors);
  }

  /** @param accessors those of the item's tokens that still work */
  Status withValidAccessors(List<String> accessors) {
    return new Status(state, name, detail, commands, evidence, version, keys, accessors);
  }

  Status withAdvice(String advice) {
    return new Status(state, name, detail + advice, commands, evidence, version, keys, validAccessors);
  }
}
