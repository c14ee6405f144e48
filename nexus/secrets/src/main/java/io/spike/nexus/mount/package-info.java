/** Mount aliases, which give Vault's clients a tenant's folders as further KV engines. */
@NullMarked
package io.spike.nexus.mount;

import org.jspecify.annotations.NullMarked;
