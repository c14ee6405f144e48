package io.spike.cli.run;

import io.spike.api.ErrorCause;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeException;

/** Why the secrets could not be read, in the terms that decide the fate of an offline copy. */
final class LoadException extends Exception {

  private static final long serialVersionUID = 1L;

  enum Kind {
    /** No node could answer. */
    OUTAGE,
    /** The cluster has decided that the caller gets no such secret. */
    DENIAL,
    /** Neither is known, as with a rate limit, a rejected certificate or a local mistake. */
    OTHER
  }

  private final Kind kind;
  private final CommandException error;

  LoadException(Kind kind, CommandException error) {
    super(error.getMessage(), null, false, false);
    this.kind = kind;
    this.error = error;
  }

  /** @param error how to report {@code failure} */
  LoadException(SpikeException failure, CommandException error) {
    this(kindOf(failure), error);
  }

  static Kind kindOf(SpikeException failure) {
    if (failure.errorCause() == ErrorCause.SEALED_BY_OPERATOR)
      return Kind.DENIAL;
    // A proxy that refuses this caller may have working nodes behind it. One without any responds with 404 or 5xx.
    if (!failure.isNodeAnswer())
      return failure.status() >= 400 && failure.status() < 500 && failure.status() != 404 ? Kind.OTHER : Kind.OUTAGE;
    return switch (failure.kind()) {
      case DENIED, NOT_FOUND, GONE, CLOSED -> Kind.DENIAL;
      case INVALID, QUOTA, CONFLICT, NOT_READY, UNAVAILABLE -> Kind.OTHER;
    };
  }

  Kind kind() {
    return kind;
  }

  CommandException error() {
    return error;
  }
}
