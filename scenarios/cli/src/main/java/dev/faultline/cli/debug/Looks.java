package dev.faultline.cli.debug;

import dev.faultline.execution.StepText;
import dev.faultline.simulation.Flight;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The commands that show where a run stands. */
final class Looks {
  private final Explorer explorer;
  private final Narrator narrator;
  private final Cast cast;
  private Map<NodeId, Picture> before;
  private Map<NodeId, Picture> now;
  private String place;

  Looks(Explorer explorer, Narrator narrator, Cast cast) {
    this.explorer = explorer;
    this.narrator = narrator;
    this.cast = cast;
    this.now = pictures();
    this.before = now;
    this.place = place();
  }

  List<Command> commands() {
    return List.of(
        new Command("view [NODE]", "what a node says of itself, or all servers", this::view),
        new Command("diff", "what the last move changed in that", this::diff),
        new Command(
            "show [MESSAGE]", "the last event, or a message on its way, word for word", this::show),
        new Command("why [#EVENT]", "what led to the last event, or to another", this::why));
  }

  /** A command is over: it may have moved the run. */
  void noteMove() {
    if (!place().equals(place)) {
      place = place();
      before = now;
      now = pictures();
    }
  }

  private String place() {
    return explorer.scenario().faults().size() + " " + explorer.here().events();
  }

  private Map<NodeId, Picture> pictures() {
    Map<NodeId, Picture> pictures = new LinkedHashMap<>();
    Stream.concat(cast.servers().stream(), cast.others().stream())
        .forEach(node -> pictures.put(node, picture(node)));
    return pictures;
  }

  private Picture picture(NodeId node) {
    return explorer.here().ask(run -> Picture.of(node, run));
  }

  private void view(Words words) {
    Optional<String> name = words.next();
    words.end();
    if (name.isEmpty()) {
      viewServers();
      return;
    }
    NodeId node = cast.node(name.get());
    Picture picture = picture(node);
    if (picture.isEmpty()) {
      narrator.say(node + " is down");
    }
    int width = picture.parts().keySet().stream().mapToInt(String::length).max().orElse(0);
    picture.parts().forEach((part, value) -> narrator.row(part, width, value));
  }

  /** What all servers that are up say alike stands once. */
  private void viewServers() {
    Map<NodeId, Picture> servers = new LinkedHashMap<>();
    cast.servers().forEach(server -> servers.put(server, picture(server)));
    Map<String, String> alike = Picture.alike(servers.values());
    int column = servers.keySet().stream().mapToInt(node -> node.name().length()).max().orElse(0);
    servers.forEach(
        (server, picture) -> narrator.row(server.name(), column, picture.without(alike)));
    if (!alike.isEmpty()) {
      narrator.row("all", column, Picture.inLine(alike));
    }
  }

  private void diff(Words words) {
    words.end();
    boolean any = false;
    for (Map.Entry<NodeId, Picture> each : now.entrySet()) {
      List<String> changes =
          each.getValue().changesSince(before.getOrDefault(each.getKey(), each.getValue()));
      changes.forEach(change -> narrator.say(each.getKey() + "  " + change));
      any |= !changes.isEmpty();
    }
    if (!any) {
      narrator.say("the last move changed nothing that a node says of itself");
    }
  }

  private void show(Words words) {
    if (words.isEmpty()) {
      explorer
          .here()
          .steps()
          .getLast()
          .entries()
          .forEach(entry -> narrator.say(StepText.of(entry)));
    } else {
      Flight flight = explorer.flight(words);
      narrator.say(flight.message().toString());
    }
  }

  private void why(Words words) {
    long event = words.next().map(Words::event).orElse(explorer.here().events());
    words.end();
    if (event > explorer.here().events()) {
      throw new Mistake(
          "there is no event " + event + " so far; the last one is " + explorer.here().events());
    }
    new Causes(explorer, narrator).tell(event);
  }
}
