package dev.faultline.cli.support;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds quoted command lines that users can copy into a shell. */
public final class ShellCommand {
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

  private ShellCommand() {}

  /** Returns the {@code run} command that reproduces a run. */
  public static String run(String program, ScenarioOptions options, long seed, boolean keepGoing) {
    List<String> words = new ArrayList<>(List.of("run", options.scenario()));
    words.addAll(List.of("--seed", Long.toString(seed)));
    if (options.swarm()) {
      words.add("--swarm");
    }
    options.overrides().forEach(each -> words.addAll(List.of("--set", each)));
    options.classPath().path().ifPresent(path -> words.addAll(List.of("--classpath", path)));
    if (keepGoing) {
      words.add("--keep-going");
    }
    return of(program, words);
  }

  /**
   * Returns the program and its arguments as one quoted command line.
   *
   * @param words the subcommand and its arguments
   * @param classPath is appended as {@code --classpath}, if it was given
   */
  public static String of(String program, ClassPathOption classPath, List<String> words) {
    List<String> all = new ArrayList<>(words);
    classPath.path().ifPresent(path -> all.addAll(List.of("--classpath", path)));
    return of(program, all);
  }

  /** Returns the program and its arguments as one quoted command line. */
  public static String of(String program, List<String> words) {
    return Stream.concat(Stream.of(program), words.stream())
        .map(ShellCommand::quoted)
        .collect(Collectors.joining(" "));
  }

  /** Quotes a word for a POSIX shell, if necessary. */
  public static String quoted(String word) {
    return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
