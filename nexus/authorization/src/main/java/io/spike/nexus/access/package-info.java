/** Authorization: principals, operations, scopes and decisions. */
@NullMarked
package io.spike.nexus.access;

import org.jspecify.annotations.NullMarked;
