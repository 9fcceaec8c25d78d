package dev.faultline.scenario;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.SecretKeyDetector;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reports an invalid scenario. The message is one line for the user: the position, what was
 * expected, what was found, and the nearest valid spelling.
 */
public final class ScenarioException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient @Nullable InputException input;

  /** Creates an exception whose message is shown to the user unchanged. */
  public ScenarioException(String message) {
    super(SecretKeyDetector.masked(message));
    this.input = null;
  }

  /** Creates an exception for invalid input at a known position. */
  public ScenarioException(InputException input) {
    super(SecretKeyDetector.masked(input.line()));
    this.input = input;
  }

  /** Returns the position and the problem apart, so that a caller can report another position. */
  public Optional<InputException> input() {
    return Optional.ofNullable(input);
  }

  /** Returns the message without its position, if the error is at this one. */
  public Optional<String> problemAt(Place place) {
    return input().filter(error -> error.place().equals(place)).map(InputException::problem);
  }
}
