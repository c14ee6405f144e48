package io.spike.nexus.inspect.value;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One lookup in a {@link ValueTable}. Equal probes have the same candidates, whichever version they come from. */
public final class Probe {

  /** What is sought, and where. */
  enum Kind {
    /** A whole value among whole values. */
    WHOLE,
    /** A term among the words of texts. */
    WORDS,
    /** A phrase of a text among terms. */
    TERM
  }

  private record Identity(Kind kind, long hash, Sensitivity sensitivity) {}

  final Kind kind;
  /** A candidate has all of these. */
  final List<Long> hashes;
  /** Whether a candidate's entry of this sensitivity may be more than a match on a setting. */
  final Predicate<Sensitivity> mayCount;
  private final Identity identity;

  Probe(Kind kind, long hash, Sensitivity sensitivity, List<Long> hashes, Predicate<Sensitivity> mayCount) {
    this.kind = kind;
    this.hashes = hashes;
    this.mayCount = mayCount;
    this.identity = new Identity(kind, hash, sensitivity);
  }

  /** Whether it looks inside values. */
  public boolean searchesText() {
    return kind != Kind.WHOLE;
  }

  /** Whether it is a whole credential, which any equal value reveals, even a setting. */
  public boolean isWholeCredential() {
    return kind == Kind.WHOLE && identity.sensitivity.isAtLeast(Sensitivity.NAMED);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Probe that && identity.equals(that.identity);
  }

  @Override
  public int hashCode() {
    return identity.hashCode();
  }
}
