package dev.faultline.cli.debug;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** An interactive debugger session for one run. */
public final class Session implements AutoCloseable {
  private final String title;
  private final DebuggedRun debugged;
  private final EventPrinter printer;
  private final InspectCommands inspection;
  private final TabCompleter completion;
  private final List<Command> commands = new ArrayList<>();
  private boolean active = true;

  /**
   * Starts the run, paused at its beginning.
   *
   * @param hangTimeout how long code may run or block before it counts as hung
   * @param archive receives the scenarios that the user saves
   */
  public Session(
      Scenario scenario,
      Protocols protocols,
      Duration hangTimeout,
      Screen screen,
      Archive archive) {
    this.title = scenario.name() + ", seed " + scenario.seed();
    this.debugged = new DebuggedRun(scenario, protocols, hangTimeout);
    this.printer = new EventPrinter(screen);
    NodeAndFactNames runNames = NodeAndFactNames.of(scenario.prepare(protocols));
    this.inspection = new InspectCommands(debugged, printer, runNames);
    commands.addAll(new NavigationCommands(debugged, printer, runNames).commands());
    commands.addAll(inspection.commands());
    commands.addAll(new InterventionCommands(debugged, printer, runNames, archive).commands());
    commands.add(new Command("help", "prints this list", this::help));
    commands.add(new Command("quit", "ends the session", words -> active = false));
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
    CommandArguments words = new CommandArguments(line);
    Optional<String> name = words.next();
    try {
      name.ifPresent(word -> command(word).action().accept(words));
    } catch (CommandException error) {
      printer.println(String.valueOf(error.getMessage()));
    }
    inspection.updateSnapshots();
  }

  /** Resolves a command name. A single letter selects the first command that starts with it. */
  private Command command(String word) {
    List<String> names = commands.stream().map(Command::name).toList();
    List<String> matches = names.stream().filter(name -> name.startsWith(word)).limit(1).toList();
    String name =
        CommandArguments.known(
            word, "command", word.length() == 1 && !matches.isEmpty() ? matches : names);
    return commands.get(names.indexOf(name));
  }

  private void help(CommandArguments words) {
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
