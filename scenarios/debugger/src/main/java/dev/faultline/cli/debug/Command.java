package dev.faultline.cli.debug;

import java.util.function.Consumer;

/** A debugger command; {@code usage} is its name and arguments, {@code about} its help text. */
record Command(String usage, String about, Consumer<CommandArguments> action) {
  String name() {
    return usage.split(" ", 2)[0];
  }
}
