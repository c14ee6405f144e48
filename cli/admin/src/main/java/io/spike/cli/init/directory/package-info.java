/** The administrator's directory: the offline CA, and the files of hosts and clients. */
@NullMarked
package io.spike.cli.init.directory;

import org.jspecify.annotations.NullMarked;
