package dev.faultline.cli.support;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds quoted command lines that users can copy into a shell. */
public final class ShellCommand {
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_@%+=:,./-]+");

  private ShellCommand() {}

  /** Returns the {@code run} command that reproduces a run. */
  public static String run(String program, ScenarioOptions options, long seed, boolean keepGoing) {
    return of(program, options.arguments("run", options.scenario(), Optional.of(seed), keepGoing));
  }

  /** Returns the quoted command line, followed by {@code --classpath} if that was given. */
  public static String of(String program, ClassPathOption classPath, List<String> words) {
    return of(program, classPath.appendedTo(words));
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
