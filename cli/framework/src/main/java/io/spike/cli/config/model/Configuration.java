package io.spike.cli.config.model;

import io.spike.cli.line.CommandException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A set of objects, none of which is defined twice. */
public final class Configuration {

  private final Map<String, ConfigObject> objects = new LinkedHashMap<>();

  public void add(ConfigObject object) throws CommandException {
    ConfigObject first = objects.putIfAbsent(object.title(), object);
    if (first != null)
      throw CommandException.usage(object.location() + ": " + object.title() + " is already defined in "
          + first.location() + "; keep one definition.");
  }

  public List<ConfigObject> objects() {
    return List.copyOf(objects.values());
  }
}
