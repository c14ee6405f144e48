package io.spike.store.log;

/** The store was used after it had been closed, as happens to requests in flight when a node shuts down. */
public final class StoreClosedException extends IllegalStateException {

  StoreClosedException(String message) {
    super(message);
  }
}
