/**
 * Vault's KV version 2 API and the supporting routes that its clients need, over the same secrets as the other APIs.
 */
@NullMarked
package io.spike.nexus.api.vault;

import org.jspecify.annotations.NullMarked;
