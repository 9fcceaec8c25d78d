package dev.faultline.cli.debug;

import dev.faultline.cli.terminal.Figures;
import dev.faultline.simulation.Flight;
import dev.faultline.simulation.RunResult;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.values.NodeId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The commands that make a run go another way. */
final class Hands {
  private final Explorer explorer;
  private final Narrator narrator;
  private final Cast cast;
  private final Archive archive;

  Hands(Explorer explorer, Narrator narrator, Cast cast, Archive archive) {
    this.explorer = explorer;
    this.narrator = narrator;
    this.cast = cast;
    this.archive = archive;
  }

  List<Command> commands() {
    return List.of(
        new Command("inflight", "the messages on their way, with their numbers", this::inFlight),
        new Command(
            "deliver MESSAGE", "lets one arrive now", words -> handle(words, this::deliver)),
        new Command("drop MESSAGE", "loses one", words -> handle(words, this::drop)),
        new Command("crash NODE", "stops a node now", words -> touch(words, explorer::crash)),
        new Command(
            "restart NODE", "starts a node that is down", words -> touch(words, explorer::restart)),
        new Command("undo", "takes back the last of these", this::undo),
        new Command("save FILE", "keeps the scenario, with what was done", this::save));
  }

  private void inFlight(Words words) {
    words.end();
    List<Flight> flights = explorer.inFlight();
    if (flights.isEmpty()) {
      narrator.say("no message is on its way");
    }
    flights.forEach(flight ->
        narrator.say(
            flight.sent()
                + "  "
                + Narrator.text(flight)
                + ", arrives at "
                + Figures.moment(flight.arrives())));
  }

  private void handle(Words words, Consumer<Flight> deed) {
    deed.accept(explorer.flight(words));
  }

  private void drop(Flight flight) {
    explorer.drop(flight);
    narrator.say("message " + flight.sent() + " is lost: " + Narrator.text(flight));
  }

  private void deliver(Flight flight) {
    explorer.deliver(flight);
    List<Step> news = explorer.here().news();
    Optional<Lost> loss =
        news.stream()
            .flatMap(step -> step.all(Lost.class).stream())
            .filter(lost -> lost.message() == flight.sent())
            .findFirst();
    boolean handled =
        news.stream()
            .flatMap(step -> step.events().stream())
            .anyMatch(event -> event.message() == flight.sent());
    if (loss.isPresent()) {
      narrator.say(
          "message "
              + flight.sent()
              + " is lost, because "
              + reason(loss.get())
              + ": "
              + Narrator.text(flight));
    } else if (!handled) {
      narrator.say("message " + flight.sent() + " waits until " + flight.to() + " can handle it");
    }
    tell();
  }

  /** Why a message that was on its way reached nobody. */
  private static String reason(Lost lost) {
    return switch (lost.why()) {
      case "down" -> lost.to() + " is down";
      case "unsent" -> lost.from() + " went down before it had left";
      case "cut" -> "the link is cut";
      case "corrupt" -> "it was damaged on its way";
      case "disconnected" -> "a crash ended its connection";
      default -> "the network lost it";
    };
  }

  private void touch(Words words, Consumer<NodeId> deed) {
    NodeId node = cast.node(words.next("a node such as " + cast.servers().getFirst()));
    words.end();
    deed.accept(node);
    tell();
  }

  private void undo(Words words) {
    words.end();
    explorer.undo();
    narrator.say("taken back");
    narrator.tell(explorer.here().steps().getLast());
  }

  private void save(Words words) {
    String file = words.next("the name of a file");
    words.end();
    RunResult end = explorer.end();
    try {
      String command = archive.keep(file, explorer.text(end));
      narrator.whole(command);
    } catch (IOException e) {
      throw new Mistake(String.valueOf(e.getMessage()));
    }
    narrator.detail("ends with " + end.verdict() + broken(end));
  }

  private static String broken(RunResult end) {
    return end.violations().isEmpty() ? "" : " of " + end.violations().getFirst().check();
  }

  private void tell() {
    explorer.here().news().forEach(narrator::tell);
    explorer.here().result().ifPresent(narrator::tell);
  }
}
