package dev.faultline.explore.search;

import dev.faultline.explore.model.NotExplorableException;
import dev.faultline.random.ScheduledRandom;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;

/** Goes through all results of the choices of a transition, one run after another, depth first. */
final class ChoiceEnumerator implements ScheduledRandom.Chooser {
  private static final int MAX_COMBINATIONS = 10_000;

  private final List<Integer> choices = new ArrayList<>();
  private final List<Integer> bounds = new ArrayList<>();
  private int position;
  private int combinations;

  @Override
  public OptionalInt choose(int bound) {
    if (position == choices.size()) {
      choices.add(0);
      bounds.add(bound);
    }
    return OptionalInt.of(choices.get(position++));
  }

  /** Prepares the next run, and returns false if there is none. */
  boolean advance() {
    if (++combinations > MAX_COMBINATIONS) {
      throw new NotExplorableException(
          "the random choices of one step have more than "
              + NumberFormats.count(MAX_COMBINATIONS)
              + " results; set explore.fixedChoices");
    }
    position = 0;
    while (!choices.isEmpty() && choices.getLast() + 1 == bounds.getLast()) {
      choices.removeLast();
      bounds.removeLast();
    }
    if (choices.isEmpty()) {
      return false;
    }
    choices.add(choices.removeLast() + 1);
    return true;
  }
}
