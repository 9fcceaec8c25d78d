package dev.faultline.cli.debug;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Knows what can follow in a command, from how its usage is written. */
final class Completion implements Prompt.Choices {
  private final List<Command> commands;
  private final Explorer explorer;
  private final Cast cast;

  Completion(List<Command> commands, Explorer explorer, Cast cast) {
    this.commands = commands;
    this.explorer = explorer;
    this.cast = cast;
  }

  @Override
  public Map<String, String> after(List<String> words) {
    Map<String, String> choices = new LinkedHashMap<>();
    if (words.isEmpty()) {
      commands.forEach(command -> choices.put(command.name(), command.about()));
      return choices;
    }
    commands.stream()
        .filter(command -> command.name().equals(words.getFirst()))
        .forEach(command -> add(command.usage(), choices));
    return choices;
  }

  private void add(String usage, Map<String, String> choices) {
    if (usage.contains("when")) {
      choices.put("when", "");
    }
    if (usage.contains("NODE")) {
      cast.nodes().forEach(node -> choices.put(node, ""));
    }
    if (usage.contains("FACT")) {
      cast.facts().forEach(fact -> choices.put(fact, ""));
    }
    if (usage.contains(Cast.VIOLATION)) {
      choices.put(Cast.VIOLATION, "");
    }
    if (usage.contains("MESSAGE")) {
      explorer
          .inFlight()
          .forEach(flight -> choices.put(Long.toString(flight.sent()), Narrator.text(flight)));
    }
  }
}
