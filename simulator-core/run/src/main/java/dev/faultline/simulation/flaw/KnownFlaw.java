package dev.faultline.simulation.flaw;

import dev.faultline.simulation.Flaw;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A published bug that can be enabled. A protocol has an enum of them, whose constants are named by
 * the bugs' ids, or declares each with {@code ProtocolSpec.flaw}.
 *
 * @param <R> the protocol's rules, one of which the bug breaks
 */
public interface KnownFlaw<R> {
  /** Returns the bug's id, such as {@code R01}. */
  String name();

  /** Returns the description of the bug that users see. */
  Flaw flaw();

  /** Returns the protocol's rules with this bug in them. */
  R rules();

  /**
   * Returns the rules with the given bug, or the correct rules if no id is given.
   *
   * @param protocol the name of the protocol, for the error message
   * @throws IllegalArgumentException if the id is not that of a known bug
   */
  static <R> R rules(
      String protocol,
      List<? extends KnownFlaw<R>> known,
      Optional<String> id,
      Supplier<R> correct) {
    if (id.isEmpty()) {
      return correct.get();
    }
    for (KnownFlaw<R> flaw : known) {
      if (flaw.name().equals(id.get())) {
        return flaw.rules();
      }
    }
    List<String> names = known.stream().map(KnownFlaw::name).toList();
    throw new IllegalArgumentException(protocol + " has no flaw '" + id.get() + "', only " + names);
  }

  /**
   * Sets up a comparison of the correct rules with each bug's rules.
   *
   * @param differs receives the id of each bug that would have changed the run
   */
  static <R> FlawedVariants<R> variants(
      Class<R> rules, List<? extends KnownFlaw<R>> known, Consumer<String> differs) {
    SortedMap<String, R> flawed = new TreeMap<>();
    known.forEach(flaw -> flawed.put(flaw.name(), flaw.rules()));
    return new FlawedVariants<>(rules, flawed, differs);
  }

  static List<Flaw> flaws(List<? extends KnownFlaw<?>> known) {
    return known.stream().<Flaw>map(KnownFlaw::flaw).toList();
  }
}
