package dev.faultline.debugger;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Tab completion, derived from each command's usage string. */
record TabCompleter(
    List<DebuggerCommand> commands, DebuggedRun debugged, DebuggerNameIndex runNames)
    implements Prompt.Choices {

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
      runNames.nodes().forEach(node -> choices.put(node, ""));
    }
    if (usage.contains("FACT")) {
      runNames.facts().forEach(fact -> choices.put(fact, ""));
    }
    if (usage.contains(DebuggerNameIndex.VIOLATION)) {
      choices.put(DebuggerNameIndex.VIOLATION, "");
    }
    if (usage.contains("MESSAGE")) {
      debugged
          .inFlight()
          .forEach(flight -> choices.put(Long.toString(flight.sent()), EventPrinter.text(flight)));
    }
  }
}
