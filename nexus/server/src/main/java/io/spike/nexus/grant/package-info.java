/** Grants, revokes and lists access by name. A grant is an ordinary policy (ADR-0092). */
@NullMarked
package io.spike.nexus.grant;

import org.jspecify.annotations.NullMarked;
