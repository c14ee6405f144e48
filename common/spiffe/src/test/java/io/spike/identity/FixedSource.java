package io.spike.identity;

import java.util.function.Consumer;

/** A source whose identity never changes. */
record FixedSource(Identity current) implements SvidSource {

  @Override
  public void onChange(Consumer<Identity> listener) {
    // The identity never changes.
  }

  @Override
  public void close() {
    // There is nothing to stop.
  }
}
