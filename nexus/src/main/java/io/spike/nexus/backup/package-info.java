/** On-demand and scheduled backups, their verification, and restore into an empty cluster. */
@NullMarked
package io.spike.nexus.backup;

import org.jspecify.annotations.NullMarked;
