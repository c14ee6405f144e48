@NullMarked
package io.spike.nexus.tls;

import org.jspecify.annotations.NullMarked;
