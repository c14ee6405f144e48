/** Selects audit records by the command line, for the audit commands and the export. */
@NullMarked
package io.spike.cli.auditfilter;

import org.jspecify.annotations.NullMarked;
