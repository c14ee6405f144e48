/** The HTTP APIs, one per package. They parse requests and render responses. */
@NullMarked
package io.spike.nexus.api;

import org.jspecify.annotations.NullMarked;
