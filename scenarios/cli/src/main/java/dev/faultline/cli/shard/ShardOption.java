package dev.faultline.cli.shard;

import dev.faultline.output.support.FamilyOptions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The option {@code --shard}, and the rules for the options beside it. */
public final class ShardOption {
  /** The options that concern only one machine or its output. Parts do not store them. */
  private static final List<String> LOCAL =
      List.of(
          "--shard",
          "--jobs",
          "--out",
          "--classpath",
          "--json",
          "--junit-xml",
          "--no-files",
          "--verbose",
          "--quiet",
          "--open");

  @Option(
      names = "--shard",
      paramLabel = "I/N",
      description =
          "runs only the I-th of N equal slices, counted from 1, and writes DIR/parts/I-of-N/ for"
              + " the command merge")
  private @Nullable String text;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  /** Returns whether parts leave out the option with this name. */
  public static boolean isLocal(String name) {
    return LOCAL.contains(name) || FamilyOptions.isProgramOption(name);
  }

  /** Returns the shard, if any. Throws {@link ParameterException} for a misuse of the option. */
  public Optional<WorkShard> shard() {
    if (text == null) {
      return Optional.empty();
    }
    refuse("--json", "a single shard has no verdict; pass this option to the command 'merge'");
    refuse("--junit-xml", "a single shard has no verdict; pass this option to the command 'merge'");
    refuse("--no-files", "a shard must write its result to a file");
    refuse("--stop-after", "a shard does not know the failures of the others");
    try {
      return Optional.of(WorkShard.parse(text));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), "--shard: " + e.getMessage(), e);
    }
  }

  private void refuse(String option, String reason) {
    if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
      throw conflict(option, reason);
    }
  }

  /** Returns the error for an option that cannot be used in a shard. */
  public ParameterException conflict(String option, String reason) {
    return new ParameterException(
        spec.commandLine(), option + " cannot be combined with --shard: " + reason);
  }

  /** Throws {@link ParameterException} if the option was given to a command on a cluster. */
  public void refuseOnCluster() {
    if (text != null) {
      throw conflictOnCluster("--shard", "the cluster divides the work itself");
    }
  }

  /** Returns the error for an option that cannot be used on a {@link RemoteExecutionCluster}. */
  public ParameterException conflictOnCluster(String option, String reason) {
    return new ParameterException(
        spec.commandLine(), option + " cannot be used on a cluster: " + reason);
  }

  /**
   * Returns the command line that all shards must share, in a canonical order.
   *
   * @param namesScenarios whether the positional arguments are scenarios, and not for a program
   */
  public List<String> sharedCommand(boolean namesScenarios) {
    ParseResult parsed = spec.commandLine().getParseResult();
    List<String> words = new ArrayList<>(List.of(spec.commandLine().getCommandName()));
    parsed.matchedOptionsSet().stream()
        .filter(option -> !isLocal(option.longestName()))
        .sorted(Comparator.comparing(OptionSpec::longestName))
        .forEach(option -> words.addAll(words(option)));
    words.add("--");
    if (namesScenarios) {
      parsed.matchedPositionalsSet().forEach(each -> words.addAll(each.originalStringValues()));
    }
    return words;
  }

  private static List<String> words(OptionSpec option) {
    String name = option.longestName();
    if (option.getValue() instanceof Boolean isSet) {
      return isSet ? List.of(name) : List.of();
    }
    return option.originalStringValues().stream().map(value -> name + "=" + value).toList();
  }
}
