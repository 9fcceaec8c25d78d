package dev.faultline.random;

import dev.faultline.values.About;
import dev.faultline.values.Hash;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A fork of a run after an event. Unlike a {@link RandomnessOverrides.Salt}, it also redraws the
 * decisions that are keyed by an index: those for operations, repeated faults and clocks.
 */
public record EventFork(
    @About("The number of the last event whose random draws stay the same; 0 for none.") long after,
    @About("Any integer; selects the new random draws.") long salt,
    @About("The only kind of decision that is redrawn; all kinds if omitted.")
        Optional<Decision> only) {

  public EventFork {
    if (after < 0) {
      throw new IllegalArgumentException("after must be at least 0, got " + after);
    }
  }

  /**
   * Returns a source that salts each draw with the last fork in the list that applies to it.
   *
   * @param event returns the number of the event that a draw made now belongs to
   */
  public static Choices apply(List<EventFork> forks, Choices source, LongSupplier event) {
    if (forks.isEmpty()) {
      return source;
    }
    return (decision, who, when, ordinal) -> {
      long current = event.getAsLong();
      for (int i = forks.size() - 1; i >= 0; i--) {
        EventFork fork = forks.get(i);
        if (current > fork.after && fork.only.orElse(decision) == decision) {
          return source.bits(decision, Hash.combine(who, ~fork.salt), when, ordinal);
        }
      }
      return source.bits(decision, who, when, ordinal);
    };
  }
}
