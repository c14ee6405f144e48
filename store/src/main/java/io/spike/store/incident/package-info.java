/** The stored form of incidents. They refer to secrets, policies and keys only by the sequences of log entries. */
@NullMarked
package io.spike.store.incident;

import org.jspecify.annotations.NullMarked;
