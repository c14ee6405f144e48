package io.spike.api.wire;

import io.spike.api.Change;
import io.spike.api.WatchLine;

/** JSON codecs for a watch response, a stream of changes with one JSON object per line. */
public final class WatchCodecs {

  public static final Codec<Change> CHANGE = Codecs.of(Change.class);
  public static final Codec<WatchLine> LINE = Codecs.of(WatchLine.class);

  private WatchCodecs() {}
}
