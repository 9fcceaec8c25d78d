package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.random.Luck;
import dev.faultline.scenario.form.Form;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.TimingAssumption;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * All that the scenario language and campaigns know of a kind of fault. What it does to a system,
 * its {@link Effect} says.
 */
public interface Traits<E extends Effect> {
  /** Those of an effect. */
  static Traits<Effect> of(Effect effect) {
    return FaultKind.of(effect).traits();
  }

  /** A sentence for people. */
  String about();

  /** What stands under its key. */
  Form<E> form(FaultForms forms);

  /** Draws what it does. */
  E draw(Pool pool, Luck luck);

  /** How much a reader has to know to understand it, in points; a crash has none. */
  long strangeness(E effect);

  /** The same effect with less of it, in every possible way. */
  default Stream<E> milder(E effect) {
    return Stream.of();
  }

  /**
   * Can some faults of the kind happen to a system that tolerates them?
   *
   * @param upgradable is there something to upgrade servers to?
   */
  default boolean isPossible(Deployment<?> system, boolean upgradable) {
    return true;
  }

  /** Why none is ever drawn, where that is so. */
  default String whyNever(String protocol) {
    return protocol + " tolerates none";
  }

  /** Does it come more often than others? */
  default boolean isFrequent() {
    return false;
  }

  /** The chance that it is over before anybody notices: a hiccup, a lost packet. */
  default double brief() {
    return 0.4;
  }

  /** Is it an order after which others decide? */
  default boolean changesMembers() {
    return false;
  }

  // What it takes from a system.

  /** Does it stop whom it hits? Partitions have shapes of their own. */
  default boolean stops(E effect) {
    return false;
  }

  /** Is all that is relied on kept, however strong such an effect is and however long it lasts? */
  default boolean isBorne(E effect, TimingAssumption reliedOn) {
    return true;
  }

  /** How long a message can take that it has hold of; nothing where it lets messages be. */
  default Duration travel(E effect, Duration lasts, Norm norm) {
    return Duration.ZERO;
  }

  /** How long it can keep a node from going on. */
  default Duration standstill(E effect, Duration lasts, Norm norm) {
    return Duration.ZERO;
  }
}
