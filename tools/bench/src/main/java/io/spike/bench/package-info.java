/**
 * {@code bench.sh}: drives a cluster over HTTP with mTLS from a separate process, and compares it with the disk and
 * plain Ratis on the same machine.
 */
@NullMarked
package io.spike.bench;

import org.jspecify.annotations.NullMarked;
