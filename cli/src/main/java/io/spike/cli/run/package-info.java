/**
 * {@code spike run}: delivers secrets to a program as variables and files, and keeps them current.
 *
 * <p>The command line becomes a {@link io.spike.cli.run.Selection}. A {@link io.spike.cli.run.Loader} reads it as a
 * {@link io.spike.cli.run.Snapshot} of one state of the log, and renders that into a {@link io.spike.cli.run.Delivery}.
 * Nothing is written or restarted unless all of this has succeeded, so no failure can replace a good file.
 */
@NullMarked
package io.spike.cli.run;

import org.jspecify.annotations.NullMarked;
