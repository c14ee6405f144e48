/** How a secret becomes a Kubernetes Secret. Shared by the server and the sync controller. */
@NullMarked
package io.spike.api.kubernetes;

import org.jspecify.annotations.NullMarked;
