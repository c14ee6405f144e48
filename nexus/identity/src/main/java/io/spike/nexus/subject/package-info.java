/** Resolves the names that people use, such as addresses, groups and service accounts, through the issuers' roles. */
@NullMarked
package io.spike.nexus.subject;

import org.jspecify.annotations.NullMarked;
