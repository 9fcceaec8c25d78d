package dev.faultline.scenario.form;

import java.util.List;
import java.util.stream.Stream;

/**
 * The message with which a record or a protocol rejects a setting. By the contract with users' code
 * it begins with the setting's key, as in {@code rate must be above 0}, or with its path and a
 * colon, as in {@code steps[1].undo: expected a name}. No other class reads such a message.
 */
public record ValidationMessage(String text) {

  /** Returns the first word, without a colon. It may be an ordinary word instead of a key. */
  public String key() {
    String word = text.substring(0, Math.max(text.indexOf(' '), 0));
    return word.endsWith(":") ? word.substring(0, word.length() - 1) : word;
  }

  /** Returns whether a colon sets the key apart from the problem. */
  boolean beginsWithPath() {
    return text.startsWith(key() + ": ");
  }

  /** Returns the message with another path in place of its key. */
  String under(String path) {
    return path + text.substring(key().length());
  }

  /** Returns the words that may be keys of properties, such as {@code session.timeout.ms}. */
  List<String> dottedWords() {
    return Stream.of(text.split(" ")).filter(word -> word.contains(".")).toList();
  }
}
