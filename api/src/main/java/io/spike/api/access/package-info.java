/** Access levels, login patterns and the rules of logins that servers and clients share. */
@NullMarked
package io.spike.api.access;

import org.jspecify.annotations.NullMarked;
