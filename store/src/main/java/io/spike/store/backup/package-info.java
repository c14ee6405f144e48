/** Backups: the log in a single file, with checksums and signatures. */
@NullMarked
package io.spike.store.backup;

import org.jspecify.annotations.NullMarked;
