package dev.faultline.protocols.choreography;

import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;

/** The facts that the broker reports. Services report the facts that all saga protocols share. */
public sealed interface ChoreographyFact extends Fact {
  /** The broker received an event, possibly a duplicate. */
  record Heard(Event event) implements ChoreographyFact {
    @Override
    public String describe() {
      return "heard that " + words(event);
    }
  }

  /** A gauge: the number of undelivered events, counted once for each subscriber. */
  record Backlog(long value) implements ChoreographyFact, Level {
    @Override
    public String level() {
      return "backlog";
    }

    @Override
    public String describe() {
      return "has " + value + " events to deliver";
    }
  }

  private static String words(Event event) {
    return switch (event) {
      case Event.Placed(var id, var order) -> id + " was placed";
      case Event.Done(var id, String step) -> step + " is done for " + id;
      case Event.Refused(var id, String step) -> step + " was refused for " + id;
      case Event.Undone(var id, String step) -> step + " is undone for " + id;
      case Event.Stuck(var id, String step) -> "nobody can undo " + step + " for " + id;
      case Event.Late(var id, String step) -> step + " takes too long for " + id;
      case Event.Resumed(var id) -> id + " goes on";
      case Event.Ended(var id, boolean completed) ->
          id + (completed ? " is completed" : " is undone");
    };
  }
}
