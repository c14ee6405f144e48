package io.spike.cli.init.cluster;

import io.spike.identity.Identity;
import io.spike.identity.SvidSource;
import java.util.function.Consumer;

/** An identity that outlives the command. */
record FixedSource(Identity current) implements SvidSource {

  @Override
  public void onChange(Consumer<Identity> listener) {}

  @Override
  public void close() {}
}
