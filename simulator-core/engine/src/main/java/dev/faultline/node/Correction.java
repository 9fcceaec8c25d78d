package dev.faultline.node;

import dev.faultline.values.Semantics;

/**
 * A change of simulated behaviour that applies from one version of {@link Semantics} on. Code asks
 * whether a correction applies, and never tests a version by its number.
 *
 * <p>A module lists its corrections in one enum whose name ends in {@code Correction}. The manual's
 * list is generated from these enums.
 */
public interface Correction {
  /** Returns the first version that has it. Stored runs depend on it, so it never changes. */
  Semantics since();

  /** Returns one sentence, in Markdown, that tells users what happens from that version on. */
  String description();

  default boolean appliesIn(Semantics semantics) {
    return semantics.isAtLeast(since());
  }

  default boolean appliesIn(Context<?> context) {
    return appliesIn(context.semantics());
  }
}
