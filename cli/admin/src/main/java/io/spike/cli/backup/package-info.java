/** Cluster backups. These commands need the full class path, because they read the store's formats. */
@NullMarked
package io.spike.cli.backup;

import org.jspecify.annotations.NullMarked;
