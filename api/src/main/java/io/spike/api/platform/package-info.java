/** What differs between machines: the operating system and the proxy. Internal to SPIKE. */
@NullMarked
package io.spike.api.platform;

import org.jspecify.annotations.NullMarked;
