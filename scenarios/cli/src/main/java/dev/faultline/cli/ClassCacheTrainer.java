package dev.faultline.cli;

import dev.faultline.output.support.ShutdownHandler;
import java.util.ArrayList;
import java.util.List;

/** Runs several commands in one JVM, whose classes the launcher then stores in a class cache. */
public final class ClassCacheTrainer {
  private ClassCacheTrainer() {}

  /** Takes command lines that are separated by the argument {@code +}. */
  public static void main(String[] arguments) {
    ShutdownHandler interruption = new ShutdownHandler();
    List<String> command = new ArrayList<>();
    for (String argument : arguments) {
      if (argument.equals("+")) {
        Main.run(interruption, command.toArray(String[]::new));
        command.clear();
      } else {
        command.add(argument);
      }
    }
    interruption.exit(Main.run(interruption, command.toArray(String[]::new)));
  }
}
