/** Tests of the server module. */
@NullMarked
package io.spike.server;

import org.jspecify.annotations.NullMarked;
