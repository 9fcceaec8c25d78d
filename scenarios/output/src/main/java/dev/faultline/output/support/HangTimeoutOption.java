package dev.faultline.output.support;

import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.output.fuzz.FuzzFailureFormatter;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option {@code --hang-after}: the watchdog's timeout. */
public final class HangTimeoutOption {
  private static final String NAME = FuzzFailureFormatter.HANG_AFTER;

  @Option(
      names = NAME,
      paramLabel = "T",
      description =
          "reports your handler or check as hung, which is a failure, when it runs or blocks"
              + " for this long (default: 10s)")
  private String text = Swarm.DEFAULT_HANG_TIMEOUT.toSeconds() + "s";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** Returns this option as the user gave it to a command; nothing if the user did not. */
  static List<String> givenTo(CommandSpec command) {
    OptionSpec option = command.commandLine().getCommandSpec().findOption(NAME);
    return option == null || option.originalStringValues().isEmpty()
        ? List.of()
        : List.of(NAME, option.originalStringValues().getLast());
  }

  /** Returns the timeout; throws {@link ParameterException} if it is not a positive duration. */
  public Duration duration() {
    return TimeLimitConverter.of(NAME, text, command);
  }
}
