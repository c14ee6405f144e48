/** Backup targets and the files in them, for both the server and the CLI. */
@NullMarked
package io.spike.nexus.backup;

import org.jspecify.annotations.NullMarked;
