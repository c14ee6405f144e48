@NullMarked
package io.spike.nexus.task;

import org.jspecify.annotations.NullMarked;
