package dev.faultline.debugger;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A source of debugger commands. */
public interface Prompt {
  /**
   * Reads the next line; returns empty at the end of the input.
   *
   * @param place the current position, shown in the prompt
   * @param choices supplies tab completions
   */
  Optional<String> read(String place, Choices choices);

  /** Registers the handler for Ctrl-C, which stops the current command. */
  default void onInterruption(Runnable stop) {}

  interface Choices {
    /** Maps each completion of the word after {@code words} to a description, possibly empty. */
    Map<String, String> after(List<String> words);
  }
}
