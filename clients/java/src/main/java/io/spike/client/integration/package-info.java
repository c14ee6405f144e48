/** Adapters for optional libraries. The application adds the library to its own dependencies; the rest of the client never loads it. */
@NullMarked
package io.spike.client.integration;

import org.jspecify.annotations.NullMarked;
