package dev.faultline.cli.command.find;

import dev.faultline.campaign.shrink.ShrinkResult;
import dev.faultline.output.fuzz.CampaignFolder;
import dev.faultline.output.record.ChecksumComment;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.SelectedScenario;
import dev.faultline.scenario.Found;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioException;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Chooses the output file of {@code shrink}, so that no other failure is replaced. */
record MinimalScenarioPath(CliEnvironment environment, Protocols protocols, Scenario minimal) {
  /** Input file names that mark a run's or a failure's folder, where the output then goes too. */
  private static final Set<String> NAMES_IN_FOLDERS =
      Set.of(RunFolder.SCENARIO, CampaignFolder.FOUND, CampaignFolder.MINIMAL);

  /** Returns {@code minimal.yaml}, in the failure's folder if it has one. */
  static Path usual(SelectedScenario selected) {
    Path name = Path.of(CampaignFolder.MINIMAL);
    return isInFolder(selected) ? selected.file().resolveSibling(name) : name;
  }

  private static boolean isInFolder(SelectedScenario selected) {
    return NAMES_IN_FOLDERS.contains(selected.file().getFileName().toString());
  }

  /**
   * Returns the path for a shrunk scenario, relative to the working directory: {@code
   * minimal.yaml}, or a name based on the input file if {@code minimal.yaml} must stay.
   */
  static Path of(SelectedScenario selected, ShrinkResult minimal, CliEnvironment environment)
      throws IOException {
    Path name = usual(selected);
    String input = selected.file().getFileName().toString().replaceAll("\\.ya?ml$", "");
    String own = input.matches("minimal(-\\d+)?") ? "minimal" : input + "-minimal";
    MinimalScenarioPath place =
        new MinimalScenarioPath(environment, selected.protocols(), minimal.scenario());
    Path file = name;
    for (int number = 1;
        !place.isFree(file, isInFolder(selected) && !own.equals("minimal"));
        number++) {
      file = name.resolveSibling(own + (number == 1 ? "" : "-" + number) + ".yaml");
    }
    return file;
  }

  /**
   * Refuses a file that the user has named if it holds another failure.
   *
   * @throws ScenarioException when it must stay
   */
  static void requireNoOtherFailure(
      Path file, SelectedScenario selected, ShrinkResult minimal, CliEnvironment environment)
      throws IOException {
    Path present = environment.folder().resolve(file);
    if (!Files.isRegularFile(present) || Files.size(present) == 0) {
      return;
    }
    Path usual = environment.folder().resolve(usual(selected));
    boolean isOfFolder =
        isInFolder(selected) && Files.exists(usual) && Files.isSameFile(present, usual);
    if (!isOfFolder
        && !new MinimalScenarioPath(environment, selected.protocols(), minimal.scenario())
            .holdsSameFailure(present)) {
      throw new ScenarioException(
          file
              + " already exists, and holds another failure; nothing was written; choose another --out");
    }
  }

  /** Returns whether the file is absent or holds an unedited shrink of the same failure. */
  private boolean isFree(Path file, boolean isInFolder) throws IOException {
    Path present = environment.folder().resolve(file);
    return !Files.exists(present)
        || (environment.files().isReplaceable(present, ChecksumComment.SCENARIO)
            && (isInFolder || holdsSameFailure(present)));
  }

  private boolean holdsSameFailure(Path present) {
    try {
      Scenario other = new ScenarioLoader(protocols).load(present, List.of());
      return other.name().equals(minimal.name())
          && other.system().flaw().equals(minimal.system().flaw())
          && check(other).equals(check(minimal));
    } catch (ScenarioException unreadable) {
      return false;
    }
  }

  private static Optional<String> check(Scenario scenario) {
    return scenario.found().map(Found::check);
  }
}
