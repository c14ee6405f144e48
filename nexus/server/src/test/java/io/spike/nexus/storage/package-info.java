/** Tests of audit storage. */
@NullMarked
package io.spike.nexus.storage;

import org.jspecify.annotations.NullMarked;
