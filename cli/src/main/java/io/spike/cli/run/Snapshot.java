package io.spike.cli.run;

import io.spike.api.Position;
import java.util.Map;

/**
 * The selected values in one state of the log.
 *
 * @param values by path and key
 * @param positions of the read of each secret; empty for an offline copy
 * @param folders the position of each folder's listing
 */
record Snapshot(Map<String, Map<String, String>> values, Map<String, Position> positions,
    Map<String, Position> folders) {

  @Override
  public String toString() {
    return "Snapshot" + values.keySet();
  }
}
