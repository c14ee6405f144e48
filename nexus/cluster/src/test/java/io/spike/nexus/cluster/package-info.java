@NullMarked
package io.spike.nexus.cluster;

import org.jspecify.annotations.NullMarked;
