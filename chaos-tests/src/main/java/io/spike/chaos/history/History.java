package io.spike.chaos.history;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.spike.chaos.history.Event.Operation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Everything that a fault test recorded, such as requests, faults and elections, in the order in which it ended. */
public record History(List<Event> events) {

  public <E extends Event> Stream<E> eventsOfType(Class<E> type) {
    return events.stream().filter(type::isInstance).map(type::cast);
  }

  public Stream<Operation> operations() {
    return eventsOfType(Operation.class);
  }

  public long leaderChanges() {
    return Math.max(0, eventsOfType(Event.Elected.class).count() - 1);
  }

  public Map<String, List<Operation>> operationsByKey(Workload workload) {
    return operations().filter(operation -> operation.is(workload))
        .collect(groupingBy(Operation::key, TreeMap::new, toList()));
  }
}
