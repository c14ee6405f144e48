/**
 * The controller that rotates secrets by the rules in their metadata. A <em>target</em> is the system that accepts a
 * secret's credential, such as a database.
 */
@NullMarked
package io.spike.rotator;

import org.jspecify.annotations.NullMarked;
