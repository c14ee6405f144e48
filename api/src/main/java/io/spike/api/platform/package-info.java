/** What differs between Linux and other operating systems. Internal to SPIKE. */
@NullMarked
package io.spike.api.platform;

import org.jspecify.annotations.NullMarked;
