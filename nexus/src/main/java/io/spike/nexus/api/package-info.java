/** The forms in which the services are offered over HTTP, one package each: they read requests and render answers. */
@NullMarked
package io.spike.nexus.api;

import org.jspecify.annotations.NullMarked;
