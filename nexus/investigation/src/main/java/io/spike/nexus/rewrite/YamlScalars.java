package io.spike.nexus.rewrite;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Finds the untagged single-line values in YAML mappings and sequences. */
final class YamlScalars {

  private static final int MAX_DEPTH = 100;

  /** A collection that is being read. */
  private static final class Level {
    final boolean isMapping;
    int nodes;
    String name = "";

    Level(boolean isMapping) {
      this.isMapping = isMapping;
    }

    /** Returns whether the node is a value, and not a key. */
    boolean advance(Event node) {
      boolean isKey = isMapping && nodes % 2 == 0;
      if (isKey || !isMapping)
        name = isKey && node instanceof ScalarEvent key ? key.getValue() : Integer.toString(nodes);
      nodes++;
      return !isKey;
    }
  }

  private YamlScalars() {}

  static List<Scalar> parse(String text) {
    List<Scalar> scalars = new ArrayList<>();
    List<Level> levels = new ArrayList<>();
    try {
      for (Event event : new Parse(LoadSettings.builder().build()).parseString(text.replace('\ufeff', '\n'))) {
        boolean isValue = event instanceof NodeEvent && !levels.isEmpty() && levels.getLast().advance(event);
        if (event instanceof CollectionStartEvent)
          levels.add(new Level(event instanceof MappingStartEvent));
        else if (event instanceof CollectionEndEvent)
          levels.removeLast();
        else if (isValue && event instanceof ScalarEvent scalar && scalar.getTag().isEmpty())
          locate(scalar, levels.stream().map(level -> level.name).toList(), text).ifPresent(scalars::add);
        if (levels.size() > MAX_DEPTH)
          return List.of();
      }
      return scalars;
    } catch (YamlEngineException | IllegalArgumentException _) {
      return List.of();
    }
  }

  private static Optional<Scalar> locate(ScalarEvent event, List<String> path, String text) {
    // The start is that of the anchor, if there is one.
    int start = text.offsetByCodePoints(0, event.getStartMark().orElseThrow().getIndex());
    int end = text.offsetByCodePoints(0, event.getEndMark().orElseThrow().getIndex());
    Scalar scalar = switch (event.getScalarStyle()) {
      case PLAIN -> new Scalar(path, text, end - event.getValue().length(), end, false, Quoting.YAML_PLAIN);
      case SINGLE_QUOTED -> new Scalar(path, text, text.indexOf('\'', start), end, true, Quoting.YAML_SINGLE);
      case DOUBLE_QUOTED -> new Scalar(path, text, text.indexOf('"', start), end, true, Quoting.JSON);
      default -> null;
    };
    return Optional.ofNullable(scalar).filter(each -> each.value.equals(event.getValue()));
  }
}
