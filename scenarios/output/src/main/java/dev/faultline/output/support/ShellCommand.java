package dev.faultline.output.support;

import dev.faultline.execution.JavaExecutable;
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
    return run(program, options, options.scenarioArguments(), seed, keepGoing);
  }

  /** Returns the {@code run} command for a file in place of the one that the options name. */
  public static String run(
      String program, ScenarioOptions options, String file, long seed, boolean keepGoing) {
    return run(program, options, List.of(file), seed, keepGoing);
  }

  private static String run(
      String program,
      ScenarioOptions options,
      List<String> scenario,
      long seed,
      boolean keepGoing) {
    return withHangTimeout(
        program,
        options.classPath(),
        options.arguments("run", scenario, Optional.of(seed), keepGoing));
  }

  /**
   * Returns the quoted command line, followed by any {@code --classpath} and {@code --hang-after}.
   */
  public static String of(String program, ClassPathOption classPath, List<String> words) {
    return withHangTimeout(program, classPath, classPath.appendedTo(words));
  }

  private static String withHangTimeout(
      String program, ClassPathOption classPath, List<String> words) {
    return of(
        program, Stream.concat(words.stream(), classPath.hangTimeoutArguments().stream()).toList());
  }

  /** Returns the program and its arguments as one quoted command line. */
  public static String of(String program, List<String> words) {
    return Stream.concat(Stream.of(program(program)), words.stream().map(ShellCommand::quoted))
        .collect(Collectors.joining(" "));
  }

  /** Quotes a launcher. One that begins with {@code @} is an argument file of this JVM. */
  static String program(String program) {
    return (program.startsWith("@") ? quoted(JavaExecutable.PATH) + " " : "") + quoted(program);
  }

  /** Quotes a word for a POSIX shell, if necessary. */
  public static String quoted(String word) {
    return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
