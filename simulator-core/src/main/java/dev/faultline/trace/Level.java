package dev.faultline.trace;

import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The fact that a number of its node has changed: locks held, transactions in doubt, the length of
 * a queue. A run adds up what its nodes report, charts draw it over time, and scenarios can bound
 * it. A node that stops has none any more until it reports again, unless the level {@linkplain
 * #outlivesCrashes outlives crashes}.
 */
@API(status = API.Status.STABLE)
public interface Level extends Fact {
  /** What is counted, in a word that scenarios can use: {@code inDoubt}. */
  String level();

  /** How many there are now, 0 or more. */
  long value();

  /**
   * Is it about something that is still so while its node is down: what lies on its disk, or what
   * others see? Then the node's next life says what became of it.
   */
  default boolean outlivesCrashes() {
    return false;
  }

  /**
   * Do nodes report their views of the same thing? Then the run takes the greatest, not the sum.
   */
  default boolean isOpinion() {
    return false;
  }

  /**
   * The heading of its column where systems are compared, such as {@code half done}. The column
   * says for how long each operation that changes something is counted here, on average. Empty for
   * a level that has none.
   */
  default Optional<String> comparedAs() {
    return Optional.empty();
  }
}
