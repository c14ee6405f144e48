package io.spike.cli.config.model;

import io.spike.cli.line.CommandException;

/** Gives the client secrets that a configuration names. */
public interface SecretSource {

  String fromFile(String name) throws CommandException;

  String fromVariable(String name) throws CommandException;
}
