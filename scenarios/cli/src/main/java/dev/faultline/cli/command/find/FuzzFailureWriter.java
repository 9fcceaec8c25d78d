package dev.faultline.cli.command.find;

import dev.faultline.campaign.FailureGroup;
import dev.faultline.campaign.FailureReplayVerifier;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.fuzz.ChangedSettings;
import dev.faultline.campaign.fuzz.FaultBudgetExcess;
import dev.faultline.campaign.fuzz.FuzzFailure;
import dev.faultline.campaign.fuzz.NondeterministicSeed;
import dev.faultline.campaign.fuzz.RegressionFailure;
import dev.faultline.campaign.publish.Finding;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.shrink.MinimalScenarioFormatter;
import dev.faultline.campaign.shrink.MissedGate;
import dev.faultline.campaign.shrink.ShrinkResult;
import dev.faultline.check.Violation;
import dev.faultline.execution.Verification;
import dev.faultline.output.fuzz.CampaignFolder;
import dev.faultline.output.fuzz.ExplainedFinding;
import dev.faultline.output.fuzz.FuzzFailureFormatter;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.terminal.FailureSummary;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Converts a campaign's failures to findings for its report, and writes their files.
 *
 * @param written the scenario of the campaign
 * @param check loads and runs a file before its command is printed
 * @param rerun returns the command that reruns a seed
 */
record FuzzFailureWriter(
    CliEnvironment environment,
    ClassPathOption classPath,
    Protocols protocols,
    Scenario written,
    CampaignFolder folder,
    FailureReplayVerifier check,
    LongFunction<String> rerun) {
  private static final String NONDETERMINISM = "nondeterminism";
  private static final TerminalStyle INK = new TerminalStyle(false, true);

  /** Writes the recording of a group as soon as it is found, in case the campaign is killed. */
  void writeEarly(FailureGroup group) throws IOException {
    writeFiles(group, Optional.empty(), true);
  }

  /**
   * Writes the files of a failure group, with its shrunk scenario if there is one, and runs them.
   * The finding's command is the first that reproduces the failure: that of the shrunk scenario, of
   * the recording, or of the seed.
   */
  Finding write(FailureGroup group, Optional<ShrinkResult> minimal) throws IOException {
    Finding finding = writeFiles(group, minimal, true);
    String name = group.fileName();
    Optional<String> ofMinimal =
        minimal.flatMap(small -> check.problem(file(name, CampaignFolder.MINIMAL), small.result()));
    Optional<String> ofRecording =
        check.problem(file(name, CampaignFolder.FOUND), group.smallest().result());
    if (ofMinimal.isEmpty() && ofRecording.isEmpty()) {
      return finding;
    }
    ofMinimal.ifPresent(problem ->
        environment.warn(name + ": the shrunk scenario is discarded, because it " + problem));
    ofRecording.ifPresent(problem -> warnOfUnusable(name, CampaignFolder.FOUND, problem));
    return writeFiles(group, minimal.filter(small -> ofMinimal.isEmpty()), ofRecording.isEmpty());
  }

  private void warnOfUnusable(String finding, String file, String problem) {
    environment.warn(finding + ": no command for " + file + " is shown, because it " + problem);
  }

  private Finding writeFiles(FailureGroup group, Optional<ShrinkResult> minimal, boolean replayable)
      throws IOException {
    String name = group.fileName();
    Optional<Path> found = Optional.of(file(name, CampaignFolder.FOUND)).filter(file -> replayable);
    String replay =
        minimal
            .map(small -> command("run", file(name, CampaignFolder.MINIMAL)))
            .or(() -> found.map(file -> command("replay", file)))
            .orElseGet(() -> rerun.apply(group.seeds().getFirst()));
    Finding finding = finding(group, minimal, folder.of(name), replay);
    SeedRun run = group.smallest();
    Scenario recording = run.scenario().recording(run.result(), environment.version());
    Map<String, String> files = new TreeMap<>();
    files.put(CampaignFolder.FOUND, yaml(recording));
    // Programs run too slowly to be forked before they are shrunk; for a gate, shrink reads it.
    if (!run.scenario().system().hasExternalProcesses()
        || MissedGate.in(run.scenario(), run.result())) {
      files.put(
          RunFolder.GENERATED, yaml(run.scenario().edited(draft -> draft.fuzz = Optional.empty())));
    }
    files.put(CampaignFolder.TEXT, text(finding, minimal, found));
    minimal.ifPresent(small ->
        files.put(
            CampaignFolder.MINIMAL,
            MinimalScenarioFormatter.of(
                small,
                protocols,
                finding.replay(),
                finding.goOn(),
                changedSettings(group, minimal).lines())));
    folder.write(name, files);
    return finding;
  }

  /** Returns the finding for a failure group whose files may not have been written. */
  Finding finding(FailureGroup group) {
    Path found = file(group.fileName(), CampaignFolder.FOUND);
    String replay =
        Files.exists(found) ? command("replay", found) : rerun.apply(group.seeds().getFirst());
    return finding(group, folder.of(group.fileName()), replay);
  }

  /** Returns the finding for a failure that is already stored in a file. */
  Finding finding(FailureGroup group, Path file, String replay) {
    return finding(group, Optional.empty(), file, replay);
  }

  private Finding finding(
      FailureGroup group, Optional<ShrinkResult> minimal, Path files, String replay) {
    Violation violation =
        minimal
            .map(ShrinkResult::violation)
            .orElseGet(() -> group.smallest().violation().orElseThrow());
    String diagnosis =
        minimal.map(ShrinkResult::result).orElseGet(group.smallest()::result).notes().diagnosis();
    String name = group.fileName();
    Optional<FaultBudgetExcess> excess =
        FaultBudgetExcess.of(new FuzzFailure(group, minimal), protocols);
    String mark = excess.isPresent() ? FaultBudgetExcess.MARK : "";
    ChangedSettings changed = changedSettings(group, minimal);
    return new Finding(
        Finding.Kind.FAILURE,
        violation.check(),
        name,
        violation.message() + mark,
        FuzzFailureFormatter.of(violation)
            + FuzzFailureFormatter.diagnosis(protocols.secrets().redacted(diagnosis))
            + (minimal.isEmpty() ? faultsOfProgram(group.smallest()) : "")
            + excess.map(FuzzFailureFormatter::of).orElse("")
            + FuzzFailureFormatter.of(changed),
        group.seeds(),
        group.count(),
        minimal
            .filter(small -> !small.keepsLoad())
            .map(small -> OptionalInt.of(small.steps().size()))
            .orElse(OptionalInt.empty()),
        files,
        replay,
        minimal
            .filter(ShrinkResult::isCutShort)
            .map(small -> command("shrink", file(name, CampaignFolder.MINIMAL))),
        violation.headline() + mark + changed.mark());
  }

  /** Describes a failure; without the summary of a recorded run, by its faults and evidence. */
  ExplainedFinding explain(FuzzFailure failure, Optional<FailureSummary> recorded) {
    return new ExplainedFinding(
        recorded.orElseGet(() -> FailureSummary.of(failure.result(), NodeNames.NONE)),
        failure.minimal().map(ShrinkResult::after),
        FaultBudgetExcess.of(failure, protocols),
        changedSettings(failure.group(), failure.minimal()));
  }

  private ChangedSettings changedSettings(FailureGroup group, Optional<ShrinkResult> minimal) {
    Scenario shown = new FuzzFailure(group, minimal).scenario();
    return ChangedSettings.of(written, group.smallest().scenario(), shown, protocols);
  }

  /** A program's stack rarely shows the fault behind it, and a replay can take minutes. */
  private static String faultsOfProgram(SeedRun run) {
    return run.scenario().system().hasExternalProcesses()
        ? FuzzFailureFormatter.faults(run.result())
        : "";
  }

  private String text(Finding finding, Optional<ShrinkResult> minimal, Optional<Path> found) {
    Rows rows = new Rows(INK);
    rows.row(
        NumberFormats.plural(finding.count(), "seed", "seeds"),
        FuzzFailureFormatter.seeds(finding.seeds(), finding.count()));
    rows.row("version", environment.version());
    rows.whole("replay", finding.replay());
    if (minimal.isPresent()) {
      rows.row("shrunk", steps(minimal.get()));
      rows.row("runs", NumberFormats.count(minimal.get().runs()));
      finding.goOn().ifPresent(command -> rows.whole("shrink more", command));
      found.ifPresent(file -> rows.whole("as found", command("replay", file)));
    } else {
      found.ifPresent(file -> rows.whole("shrink", command("shrink", file)));
    }
    return finding.details() + "\n" + rows;
  }

  private static String steps(ShrinkResult minimal) {
    String size =
        minimal.keepsLoad()
            ? NumberFormats.count(minimal.after().operations(), "operation")
            : NumberFormats.count(minimal.steps().size(), "step");
    String steps =
        minimal.hasOnlyFewerFaults()
            ? NumberFormats.count(minimal.after().faults(), "fault") + " under the same load"
            : size + " in the smallest scenario";
    return minimal.isCutShort() ? steps + " so far; the search was cut short" : steps;
  }

  /** Writes the scenario of a run that hung. */
  Finding write(Hang hang) throws IOException {
    String name = "hang-seed-" + hang.scenario().seed();
    String replay = loadingCommand(name, hang.scenario());
    Finding finding =
        new Finding(
            Finding.Kind.HANG,
            "hang",
            name,
            FuzzFailureFormatter.message(hang),
            FuzzFailureFormatter.of(hang)
                + FuzzFailureFormatter.of(ChangedSettings.of(written, hang.scenario(), protocols)),
            List.of(hang.scenario().seed()),
            1,
            OptionalInt.empty(),
            folder.of(name),
            replay);
    Rows rows =
        new Rows(INK).row("version", environment.version()).whole("replay", finding.replay());
    writeScenario(name, hang.scenario(), finding.details() + "\n" + rows);
    return finding;
  }

  /** Writes a scenario that ran differently when it was repeated. */
  Finding write(NondeterministicSeed found) throws IOException {
    String where = where(found.difference());
    String verify = loadingCommand(NONDETERMINISM, found.scenario(), "--verify");
    writeScenario(NONDETERMINISM, found.scenario(), where + "\n\nreplay  " + verify + "\n");
    return new Finding(
        Finding.Kind.NONDETERMINISM,
        NONDETERMINISM,
        NONDETERMINISM,
        found.message(),
        ("nondeterminism: " + found.message() + "\n" + where).indent(2),
        List.of(found.scenario().seed()),
        1,
        OptionalInt.empty(),
        folder.of(NONDETERMINISM),
        verify);
  }

  private static String where(Verification.Finding finding) {
    return switch (finding) {
      case Verification.Finding.Different different ->
          "first in event "
              + different.event()
              + " at "
              + NumberFormats.moment(different.time())
              + ": "
              + different.what()
              + "\n  here   "
              + different.here()
              + "\n  there  "
              + different.there()
              + "\n";
      case Verification.Finding.Elusive(String where) ->
          "not reproduced in an event-by-event comparison: " + where + "\n";
      case Verification.Finding.Same same ->
          "not reproduced in isolation: state survives from one run to the next, or is shared by"
              + " threads\n";
    };
  }

  /** Returns the finding for a regression corpus scenario that still fails. Writes nothing. */
  Finding describe(RegressionFailure regression) {
    return switch (regression) {
      case RegressionFailure.Violated violated -> {
        Violation violation = violated.violation();
        yield regression(
            regression,
            violation.message(),
            violation.headline(),
            FuzzFailureFormatter.of(violation));
      }
      case RegressionFailure.Hung hung -> {
        Hang hang = hung.hang();
        yield regression(
            regression, hang.describe(), hang.describe(), FuzzFailureFormatter.of(hang));
      }
    };
  }

  private Finding regression(
      RegressionFailure failure, String message, String headline, String details) {
    Path file = failure.file();
    // A scenario inside a failure's folder takes the folder's name.
    Path parent = file.getParent();
    Path named = parent == null || parent.endsWith(CampaignFolder.GRAVEYARD) ? file : parent;
    return new Finding(
        Finding.Kind.GRAVEYARD,
        failure.check(),
        "graveyard/" + named.getFileName(),
        message,
        details,
        List.of(),
        0,
        OptionalInt.empty(),
        file,
        command("run", file)
            + (failure.seed().isPresent() ? " --seed " + failure.seed().getAsLong() : ""),
        Optional.empty(),
        headline);
  }

  /**
   * Writes a scenario whose run cannot be repeated here, and returns the command that runs the
   * file. If the file does not load, returns the command of its seed.
   */
  private String loadingCommand(String finding, Scenario scenario, String... options)
      throws IOException {
    folder.write(finding, Map.of(CampaignFolder.SCENARIO, yaml(scenario)));
    Path file = file(finding, CampaignFolder.SCENARIO);
    Optional<String> problem = check.loadProblem(file);
    if (problem.isPresent()) {
      warnOfUnusable(finding, CampaignFolder.SCENARIO, problem.get());
      return rerun.apply(scenario.seed());
    }
    List<String> words =
        Stream.concat(Stream.of("run", file.toString()), Stream.of(options)).toList();
    return ShellCommand.of(environment.command(), classPath, words);
  }

  private void writeScenario(String finding, Scenario scenario, String text) throws IOException {
    folder.write(
        finding, Map.of(CampaignFolder.SCENARIO, yaml(scenario), CampaignFolder.TEXT, text));
  }

  private String yaml(Scenario scenario) {
    return new ScenarioWriter(protocols).print(scenario, Optional.empty());
  }

  private Path file(String finding, String name) {
    return folder.of(finding).resolve(name);
  }

  private String command(String command, Path file) {
    return environment.commandLine(classPath, command, file);
  }
}
