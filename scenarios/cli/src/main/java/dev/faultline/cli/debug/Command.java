package dev.faultline.cli.debug;

import java.util.function.Consumer;

/**
 * A debugger command.
 *
 * @param usage its name and argument syntax
 * @param about what it does, in a few words
 * @param action executes it, given the arguments
 */
record Command(String usage, String about, Consumer<CommandArguments> action) {
  String name() {
    return usage.split(" ", 2)[0];
  }
}
