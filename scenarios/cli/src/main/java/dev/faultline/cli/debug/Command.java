package dev.faultline.cli.debug;

import java.util.function.Consumer;

/**
 * Something that can be typed.
 *
 * @param usage its name, and what follows
 * @param about what it does, in a few words
 * @param action gets the words that follow
 */
record Command(String usage, String about, Consumer<Words> action) {
  String name() {
    return usage.split(" ", 2)[0];
  }
}
