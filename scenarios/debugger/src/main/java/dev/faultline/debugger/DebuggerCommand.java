package dev.faultline.debugger;

import java.util.function.Consumer;

/** A debugger command; {@code usage} is its name and arguments, {@code about} its help text. */
record DebuggerCommand(String usage, String about, Consumer<DebuggerCommandArguments> action) {
  String name() {
    return usage.split(" ", 2)[0];
  }
}
