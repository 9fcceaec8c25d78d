package dev.faultline.protocols.business.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.business.Books.Shift;
import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Declined;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * There is as much left of everything as the orders left over that took some of it: nothing is
 * taken or given back twice, and no order writes over what another one did.
 */
final class Conserved extends NamedInvariant {

  private final long opening;
  private final LastWords words = new LastWords();

  private final SortedMap<String, Shelf> shelves = new TreeMap<>();

  /**
   * Where something is kept.
   *
   * @param due how much the orders leave that took some
   * @param wrong since when there is more or less, and who said so last; empty when it is right
   */
  private record Shelf(long due, List<Sighting> wrong) {
    Shelf after(Shift shift, long taken, Sighting seen) {
      long left = due - taken;
      return new Shelf(
          left,
          shift.left() == left
              ? List.of()
              : Stream.concat(wrong.stream().limit(1), Stream.of(seen)).toList());
    }
  }

  Conserved(String protocol, long opening) {
    super(
        protocol + "/conserved",
        "Money and goods only change hands. If there is more or less than all orders together"
            + " account for, some has appeared or vanished.",
        List.of(CarriedOut.class, Declined.class, Undone.class, CannotUndo.class));
    this.opening = opening;
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return BusinessClaims.left(fact);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    OfService report = (OfService) fact;
    long before = taken(report);
    if (words.hear(report, verdicts.sighting())) {
      long more = taken(report) - before;
      report
          .shift()
          .ifPresent(shift ->
              shelves.compute(
                  shift.shelf(),
                  (name, shelf) ->
                      (shelf == null ? new Shelf(opening, List.of()) : shelf)
                          .after(shift, more, verdicts.sighting())));
    }
  }

  /** How much a step took and has not given back, as far as is known. */
  private long taken(OfService step) {
    return words
        .done(step.id(), step.step())
        .flatMap(seen -> ((OfService) seen.fact()).shift())
        .map(Shift::taken)
        .orElse(0L);
  }

  @Override
  public boolean judgesRest() {
    return true;
  }

  @Override
  public void atRest(Verdicts verdicts) {
    shelves.forEach((name, shelf) -> {
      if (!shelf.wrong().isEmpty()) {
        Sighting last = shelf.wrong().getLast();
        verdicts.violated(
            shelf.wrong(),
            "%s has %d left for %s, where all orders together leave %d",
            last.node(),
            ((OfService) last.fact()).shift().orElseThrow().left(),
            name,
            shelf.due());
      }
    });
  }
}
