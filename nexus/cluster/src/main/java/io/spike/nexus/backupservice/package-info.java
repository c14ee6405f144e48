/** On-demand and scheduled backups of a running node, their verification and their deletion. */
@NullMarked
package io.spike.nexus.backupservice;

import org.jspecify.annotations.NullMarked;
