/** Keeps the audit log within its size limit (ADR-0050). */
@NullMarked
package io.spike.nexus.storage;

import org.jspecify.annotations.NullMarked;
