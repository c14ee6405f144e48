/** The description of a cluster, and the settings that follow from it. */
@NullMarked
package io.spike.cli.init.spec;

import org.jspecify.annotations.NullMarked;
