/** The only package that uses RocksDB. */
@NullMarked
package io.spike.store.rocks;

import org.jspecify.annotations.NullMarked;
