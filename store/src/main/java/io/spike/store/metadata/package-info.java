/** Notes: what is kept beside secrets, about them or about tokens. */
@NullMarked
package io.spike.store.metadata;

import org.jspecify.annotations.NullMarked;
