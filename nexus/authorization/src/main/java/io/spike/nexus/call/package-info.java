/** The API-independent request context, results and failures of services. */
@NullMarked
package io.spike.nexus.call;

import org.jspecify.annotations.NullMarked;
