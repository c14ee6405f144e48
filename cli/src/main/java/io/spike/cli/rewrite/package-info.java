/** Replaces one value inside a secret, and keeps every other byte. */
@NullMarked
package io.spike.cli.rewrite;

import org.jspecify.annotations.NullMarked;
