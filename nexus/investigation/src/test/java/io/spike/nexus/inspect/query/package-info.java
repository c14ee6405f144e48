@NullMarked
package io.spike.nexus.inspect.query;

import org.jspecify.annotations.NullMarked;
