package dev.faultline.cli.command.find;

import dev.faultline.campaign.publish.Finding;
import dev.faultline.campaign.swarm.ScenarioGeneratorPlugin;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Builds the commands that run entries of the regression corpus with a campaign's overrides or
 * program. The campaign itself runs them only as they were stored.
 *
 * @param launcher the first word of each command
 */
record RetestCommands(String launcher, ClassPathOption classPath, Protocols protocols) {
  /** Overrides that can fix a system. Others would change the conditions that cause a failure. */
  private static final Pattern OF_THE_SYSTEM = Pattern.compile("system\\.(config|flaw)\\b");

  /** Returns a command for the file of each failing entry that the overrides would change. */
  Map<Path, String> withOverrides(List<Finding> findings, List<String> overrides) {
    Map<Path, String> commands = new TreeMap<>();
    for (Finding finding : findings) {
      if (finding.kind() == Finding.Kind.GRAVEYARD) {
        Path file = finding.folder();
        List<String> changes = changes(file, overrides);
        if (!changes.isEmpty()) {
          commands.put(file, command(file, List.of(), changes));
        }
      }
    }
    return commands;
  }

  /**
   * Returns a command for each file that was found with another program than that of the base.
   *
   * @param program the arguments that name the base's program, unless the overrides do
   */
  List<String> withProgram(
      List<Path> files, Scenario base, List<String> program, List<String> overrides) {
    return files.stream()
        .filter(file -> hasOtherProgram(base, file))
        .map(file -> command(file, program, changes(file, overrides)))
        .toList();
  }

  /** Returns whether the file, as it is written, executes another program than the base. */
  boolean hasOtherProgram(Scenario base, Path file) {
    return load(file, List.of())
        .flatMap(stored ->
            ScenarioGeneratorPlugin.of(base, protocols)
                .map(family -> family.hasOtherProgram(base, stored)))
        .orElse(false);
  }

  /** Returns the overrides that the file accepts, or none if it already has their values. */
  private List<String> changes(Path file, List<String> overrides) {
    List<String> accepted =
        overrides.stream().filter(each -> OF_THE_SYSTEM.matcher(each).lookingAt()).toList();
    if (accepted.isEmpty()) {
      return List.of();
    }
    // Some are valid only together.
    Optional<Scenario> changed = load(file, accepted);
    if (changed.isEmpty()) {
      accepted = accepted.stream().filter(each -> load(file, List.of(each)).isPresent()).toList();
      changed = load(file, accepted);
    }
    return changed.isEmpty() || changed.equals(load(file, List.of())) ? List.of() : accepted;
  }

  private Optional<Scenario> load(Path file, List<String> overrides) {
    try {
      return Optional.of(new ScenarioLoader(protocols).load(file, overrides));
    } catch (ScenarioException unfit) {
      return Optional.empty();
    }
  }

  private String command(Path file, List<String> program, List<String> overrides) {
    List<String> words = new ArrayList<>(List.of("run", file.toString()));
    words.addAll(program);
    overrides.forEach(each -> words.addAll(List.of("--set", each)));
    return ShellCommand.of(launcher, classPath, words);
  }
}
