package dev.faultline.output.support;

import dev.faultline.output.terminal.Verbosity;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options {@code --verbose} and {@code --quiet}. */
public final class VerbosityOptions {
  /** Makes {@code --verbose} the default unless it is empty, as for a log of CI. */
  public static final String VARIABLE = "FAULTLINE_VERBOSE";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  private Verbosity stated = Verbosity.NORMAL;

  @Option(
      names = {"-v", "--verbose"},
      description = "prints every figure, and how it was obtained")
  void verbose(boolean isSet) {
    state(isSet, Verbosity.VERBOSE);
  }

  @Option(
      names = {"-q", "--quiet"},
      description = "prints only the line with the verdict")
  void quiet(boolean isSet) {
    state(isSet, Verbosity.QUIET);
  }

  private void state(boolean isSet, Verbosity verbosity) {
    if (!isSet) {
      return;
    }
    if (stated != Verbosity.NORMAL && stated != verbosity) {
      throw new ParameterException(spec.commandLine(), "--verbose cannot be combined with --quiet");
    }
    stated = verbosity;
  }

  /** Returns what the options state, or else the environment's default. */
  public Verbosity in(CliEnvironment environment) {
    return stated == Verbosity.NORMAL && isVerboseByDefault(environment.variables())
        ? Verbosity.VERBOSE
        : stated;
  }

  public static boolean isVerboseByDefault(Map<String, String> variables) {
    return !variables.getOrDefault(VARIABLE, "").isEmpty();
  }
}
