package dev.faultline.cli.debug;

import dev.faultline.check.Violation;
import dev.faultline.cli.terminal.Figures;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The commands that lead to another event. */
final class Moves {
  private final Explorer explorer;
  private final Narrator narrator;
  private final Cast cast;
  private final List<WantedFact> breakpoints = new ArrayList<>();

  Moves(Explorer explorer, Narrator narrator, Cast cast) {
    this.explorer = explorer;
    this.narrator = narrator;
    this.cast = cast;
  }

  List<Command> commands() {
    return List.of(
        new Command("step [N]", "goes on by one event, or by N", this::step),
        new Command(
            "next [NODE] FACT|violation",
            "goes on until a node reports it, or a rule is broken",
            this::next),
        new Command("back [N]", "goes back by one event, or by N", this::back),
        new Command("goto T|#EVENT", "goes to a time such as 12.4s, or to an event", this::goTo),
        new Command(
            "break when [NODE] FACT",
            "stops 'run' there; 'break' alone ends all breaks",
            this::breakAt),
        new Command("run", "goes on to the next break, or to the end", this::run));
  }

  private void step(Words words) {
    long count = count(words);
    explorer.track().goOn(Stop.atEvent(explorer.here().events() + count));
    List<Step> steps = explorer.here().steps();
    long told = steps.stream().mapToLong(step -> step.events().size()).sum();
    if (told < count && explorer.here().result().isEmpty()) {
      narrator.aside(Figures.count(count - told, "event") + " before these");
    }
    steps.forEach(step -> {
      narrator.tellLost(step);
      narrator.tell(step);
    });
    end();
  }

  private void back(Words words) {
    explorer.track().back(count(words));
    tell();
  }

  private static long count(Words words) {
    long count = words.next().map(word -> Words.count(word, "a number of events")).orElse(1L);
    words.end();
    return count;
  }

  private void next(Words words) {
    String first = words.next("a fact such as BecameLeader, or 'violation'");
    boolean toTheEnd = words.isEmpty() && cast.factOrViolation(first).equals(Cast.VIOLATION);
    if (toTheEnd) {
      nextViolation();
    } else {
      explorer.track().goOn(Stop.atFact(List.of(wanted(first, words))));
      tell();
    }
  }

  /** A history is judged when the run is over, so the way to its offender leads through the end. */
  private void nextViolation() {
    long from = explorer.here().events();
    explorer.track().goOn(Stop.NEVER);
    for (Violation violation :
        explorer.here().result().map(RunResult::violations).orElse(List.of())) {
      long event =
          violation
              .anomaly()
              .map(anomaly -> explorer.ending(anomaly.offender()).orElse(0))
              .orElse(0L);
      if (event > from) {
        explorer.track().goTo(event);
        narrator.tell(explorer.here().steps().getLast());
        narrator.tellOffence(violation);
        return;
      }
    }
    tell();
  }

  /** A fact, after the node that is to report it if others do not count. */
  private WantedFact wanted(String first, Words words) {
    Optional<NodeId> node = words.isEmpty() ? Optional.empty() : Optional.of(cast.node(first));
    WantedFact wanted = new WantedFact(cast.fact(words.next().orElse(first)), node);
    words.end();
    return wanted;
  }

  private void goTo(Words words) {
    String place = words.next("a time such as 12.4s or an event such as #905");
    words.end();
    if (place.startsWith("#")) {
      explorer.track().goTo(Words.event(place));
    } else {
      explorer.track().goToTime(Words.moment(place));
    }
    tell();
  }

  private void breakAt(Words words) {
    if (words.isEmpty()) {
      narrator.say(breakpoints.isEmpty() ? "no breaks" : "no more breaks at " + breakpoints);
      breakpoints.clear();
      return;
    }
    String first = words.next("'when'");
    String word = first.equals("when") ? words.next("a fact such as BecameLeader") : first;
    WantedFact wanted = wanted(word, words);
    breakpoints.add(wanted);
    narrator.say("'run' stops when " + wanted);
  }

  private void run(Words words) {
    words.end();
    explorer.track().goOn(breakpoints.isEmpty() ? Stop.NEVER : Stop.atFact(breakpoints));
    tell();
  }

  private void tell() {
    List<Step> steps = explorer.here().steps();
    if (!steps.isEmpty()) {
      narrator.tell(steps.getLast());
    }
    end();
  }

  private void end() {
    explorer.here().result().ifPresent(narrator::tell);
  }
}
