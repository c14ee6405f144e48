/** A cluster's configuration as objects, independent of files and commands. */
@NullMarked
package io.spike.cli.config.model;

import org.jspecify.annotations.NullMarked;
