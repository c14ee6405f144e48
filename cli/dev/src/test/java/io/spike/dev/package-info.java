/** Tests of the development cluster's parts. */
@NullMarked
package io.spike.dev;

import org.jspecify.annotations.NullMarked;
