package io.spike.nexus.restore;

import io.spike.store.UndoneKeyChanges;
import io.spike.store.entry.Header;
import io.spike.store.restore.LocalWriter;
import io.spike.store.restore.LocalWriter.NotWrittenException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A later change that took access away, or may have.
 *
 * @param repair null if a person has to check it; {@code text} then says why
 * @param advice a suffix for the text, unless the change is excepted
 */
public record Revocation(Header entry, String text, @Nullable Repair repair, String advice) {

  Revocation(Header entry, String text, @Nullable Repair repair) {
    this(entry, text, repair, "");
  }

  /** Narrows what the earlier store has when it runs, so repairs of one object add up. */
  @FunctionalInterface
  public interface Repair {
    void apply(LocalWriter writer) throws IOException, NotWrittenException;
  }

  static Revocation manual(Header entry, String text) {
    return new Revocation(entry, text, null);
  }

  @Override
  public String toString() {
    return UndoneKeyChanges.when(entry) + " " + text;
  }
}
