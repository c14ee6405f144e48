/** The background checks whose results a node adds to the cluster's list of problems. */
@NullMarked
package io.spike.nexus.check;

import org.jspecify.annotations.NullMarked;
