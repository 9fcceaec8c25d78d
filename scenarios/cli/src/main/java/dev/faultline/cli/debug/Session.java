package dev.faultline.cli.debug;

import dev.faultline.cli.terminal.Figures;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A talk about one run: a line in, a few lines out, until somebody has seen enough. */
public final class Session implements AutoCloseable {
  private final String title;
  private final Explorer explorer;
  private final Narrator narrator;
  private final Looks looks;
  private final Completion completion;
  private final List<Command> commands = new ArrayList<>();
  private boolean goesOn = true;

  /**
   * Sets the run up.
   *
   * @param patience how long code may work or wait without an event
   * @param archive for scenarios that are worth keeping
   */
  public Session(
      Scenario scenario, Protocols protocols, Duration patience, Screen screen, Archive archive) {
    this.title = scenario.name() + ", seed " + scenario.seed();
    this.explorer = new Explorer(scenario, protocols, patience);
    this.narrator = new Narrator(screen);
    Cast cast = Cast.of(scenario.prepare(protocols));
    this.looks = new Looks(explorer, narrator, cast);
    commands.addAll(new Moves(explorer, narrator, cast).commands());
    commands.addAll(looks.commands());
    commands.addAll(new Hands(explorer, narrator, cast, archive).commands());
    commands.add(new Command("help", "this list", this::help));
    commands.add(new Command("quit", "ends the session", words -> goesOn = false));
    this.completion = new Completion(commands, explorer, cast);
  }

  /** Does what it is told to. */
  public void talk(Prompt prompt) {
    narrator.say(title + "; 'help' lists the commands");
    prompt.onInterruption(() -> explorer.here().interrupt());
    while (goesOn) {
      explorer.track().rest();
      Optional<String> line = prompt.read(place(), completion);
      explorer.track().rouse();
      line.ifPresentOrElse(this::obey, () -> goesOn = false);
    }
  }

  private String place() {
    HeldRun here = explorer.here();
    return "#" + here.events() + " " + Figures.moment(here.time());
  }

  private void obey(String line) {
    Words words = new Words(line);
    Optional<String> name = words.next();
    try {
      name.ifPresent(word -> command(word).action().accept(words));
    } catch (Mistake mistake) {
      narrator.say(mistake.line());
    }
    looks.noteMove();
  }

  /** One letter means the first command that begins so: most often it is {@code step}. */
  private Command command(String word) {
    List<String> names = commands.stream().map(Command::name).toList();
    List<String> meant = names.stream().filter(name -> name.startsWith(word)).limit(1).toList();
    String name =
        Words.known(word, "command", word.length() == 1 && !meant.isEmpty() ? meant : names);
    return commands.get(names.indexOf(name));
  }

  private void help(Words words) {
    words.end();
    int column = commands.stream().mapToInt(command -> command.usage().length()).max().orElse(0);
    commands.forEach(command -> narrator.row(command.usage(), column, command.about()));
    narrator.say("The beginning of a word is enough; 's' is step, 'n' next, 'b' back.");
  }

  @Override
  public void close() {
    explorer.close();
  }
}
