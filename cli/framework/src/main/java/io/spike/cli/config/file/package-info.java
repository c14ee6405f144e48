/** The file format of a configuration. */
@NullMarked
package io.spike.cli.config.file;

import org.jspecify.annotations.NullMarked;
