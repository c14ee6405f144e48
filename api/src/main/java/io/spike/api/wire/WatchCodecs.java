package io.spike.api.wire;

import io.spike.api.Change;
import io.spike.api.WatchLine;

/** What a watch is answered: one object a line. */
public final class WatchCodecs {

  public static final Codec<Change> CHANGE = Codecs.of(Change.class);
  public static final Codec<WatchLine> LINE = Codecs.of(WatchLine.class);

  private WatchCodecs() {}
}
