/**
 * The controller that copies secrets of type {@code kubernetes} into Kubernetes Secrets. A <em>source</em> is a secret in SPIKE, and a
 * <em>copy</em> is the Secret that the controller owns.
 *
 * <p>Watches and searches only select what to reconcile. A copy is deleted only after a linearizable read of its
 * source, because a search is also empty when the controller's policy is gone. Edits are recognized by a keyed
 * fingerprint in memory, because a hash in an annotation would let its readers test guesses of the value.
 *
 * <p>Another installation's copy is taken over by an unanswered claim. If the higher cluster epoch won, a restored copy
 * would take production's Secrets.
 */
@NullMarked
package io.spike.sync;

import org.jspecify.annotations.NullMarked;
