package dev.faultline.cli.debug;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Where commands come from. */
public interface Prompt {
  /**
   * The next line; empty when there will be none.
   *
   * @param place where the run stands, in a few words
   * @param choices for somebody who does not know what to type
   */
  Optional<String> read(String place, Choices choices);

  /** Tells when somebody wants the present command to stop. */
  default void onInterruption(Runnable stop) {}

  /** What can be typed. */
  interface Choices {
    /**
     * The next word, and what it means, if that is worth a word.
     *
     * @param words that stand before it
     */
    Map<String, String> after(List<String> words);
  }
}
