package dev.faultline.debugger;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An interactive debugger session for one run. */
public class DebuggerSession implements AutoCloseable {
  private final String title;
  private final DebuggedRun debugged;
  private final EventPrinter printer;
  private final InspectCommands inspection;
  private final TabCompleter completion;
  private final List<DebuggerCommand> commands = new ArrayList<>();
  private boolean active = true;

  /**
   * Starts the run, paused at its beginning.
   *
   * @param hangTimeout how long code may run or block before it counts as hung
   * @param archive receives the scenarios that the user saves
   */
  public DebuggerSession(
      Scenario scenario,
      Protocols protocols,
      Duration hangTimeout,
      Screen screen,
      SaveDestination archive) {
    this.title = scenario.name() + ", seed " + scenario.seed();
    this.debugged = new DebuggedRun(scenario, protocols, hangTimeout);
    this.printer = new EventPrinter(screen);
    DebuggerNameIndex runNames = DebuggerNameIndex.of(scenario.prepare(protocols));
    this.inspection = new InspectCommands(debugged, printer, runNames);
    commands.addAll(new NavigationCommands(debugged, printer, runNames).commands());
    commands.addAll(inspection.commands());
    commands.addAll(new InterventionCommands(debugged, printer, runNames, archive).commands());
    commands.add(new DebuggerCommand("help", "prints this list", this::help));
    commands.add(new DebuggerCommand("quit", "ends the session", words -> active = false));
    this.completion = new TabCompleter(commands, debugged, runNames);
  }

  /** Reads and executes commands until the user quits or the input ends. */
  public void talk(Prompt prompt) {
    printer.println(title + "; 'help' lists the commands");
    prompt.onInterruption(() -> debugged.here().interrupt());
    while (active) {
      debugged.cursor().startPrefetch();
      Optional<String> line = prompt.read(place(), completion);
      debugged.cursor().stopPrefetch();
      line.ifPresentOrElse(this::execute, () -> active = false);
    }
  }

  private String place() {
    PausableRun here = debugged.here();
    return "#" + here.events() + " " + NumberFormats.moment(here.time());
  }

  private void execute(String line) {
    DebuggerCommandArguments words = new DebuggerCommandArguments(line);
    Optional<String> name = words.next();
    try {
      name.ifPresent(word -> command(word).action().accept(words));
    } catch (CommandException error) {
      printer.println(String.valueOf(error.getMessage()));
    }
    inspection.updateSnapshots();
  }

  /** Resolves a command name. A single letter selects the first command that starts with it. */
  private DebuggerCommand command(String word) {
    List<String> names = commands.stream().map(DebuggerCommand::name).toList();
    List<String> matches = names.stream().filter(name -> name.startsWith(word)).limit(1).toList();
    String name =
        DebuggerCommandArguments.known(
            word, "command", word.length() == 1 && !matches.isEmpty() ? matches : names);
    return commands.get(names.indexOf(name));
  }

  private void help(DebuggerCommandArguments words) {
    words.end();
    int column = commands.stream().mapToInt(command -> command.usage().length()).max().orElse(0);
    commands.forEach(command -> printer.row(command.usage(), column, command.about()));
    printer.println("Commands and names can be abbreviated; 's' is step, 'n' next, 'b' back.");
  }

  @Override
  public void close() {
    debugged.close();
  }
}
