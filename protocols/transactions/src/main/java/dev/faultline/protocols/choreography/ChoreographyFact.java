package dev.faultline.protocols.choreography;

import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;

/** What the broker reports; services speak of orders, as in every protocol of long transactions. */
public sealed interface ChoreographyFact extends Fact {
  /** The broker was told of an event, perhaps not for the first time. */
  record Heard(Event event) implements ChoreographyFact {
    @Override
    public String inWords() {
      return "heard that " + words(event);
    }
  }

  /** So many events are on their way to services, one for each that has to hear it. */
  record Backlog(long value) implements ChoreographyFact, Level {
    @Override
    public String level() {
      return "backlog";
    }

    @Override
    public String inWords() {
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
