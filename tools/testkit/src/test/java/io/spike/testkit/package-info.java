@NullMarked
package io.spike.testkit;

import org.jspecify.annotations.NullMarked;
