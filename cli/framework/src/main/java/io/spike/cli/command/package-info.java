/** What all commands build on: their base types, the console, and shared options. */
@NullMarked
package io.spike.cli.command;

import org.jspecify.annotations.NullMarked;
