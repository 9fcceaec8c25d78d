package dev.faultline.cli.command.find;

import dev.faultline.campaign.FailureGroup;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.fuzz.NondeterministicSeed;
import dev.faultline.campaign.fuzz.RegressionFailure;
import dev.faultline.campaign.publish.Finding;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.campaign.shrink.Minimal;
import dev.faultline.campaign.shrink.MinimalText;
import dev.faultline.check.Violation;
import dev.faultline.cli.fuzz.CampaignFolder;
import dev.faultline.cli.fuzz.FailureText;
import dev.faultline.cli.support.ClassPathOption;
import dev.faultline.cli.support.CliEnvironment;
import dev.faultline.cli.support.ShellCommand;
import dev.faultline.cli.terminal.Figures;
import dev.faultline.cli.terminal.Ink;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.execution.Verification;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.LongFunction;

/** Converts a campaign's failures to findings for its report, and writes their files. */
final class FindingWriter {
  private static final String NONDETERMINISM = "nondeterminism";
  private static final Ink INK = new Ink(false, true);

  private final CliEnvironment environment;
  private final ClassPathOption classPath;
  private final Protocols protocols;
  private final CampaignFolder folder;
  private final LongFunction<String> again;

  /**
   * Creates a writer for one campaign's folder.
   *
   * @param again returns the command that reruns a seed
   */
  FindingWriter(
      CliEnvironment environment,
      ClassPathOption classPath,
      Protocols protocols,
      CampaignFolder folder,
      LongFunction<String> again) {
    this.environment = environment;
    this.classPath = classPath;
    this.protocols = protocols;
    this.folder = folder;
    this.again = again;
  }

  /**
   * Writes the files for a group of failures with the same signature, including the shrunk scenario
   * if there is one, and returns the group's finding.
   */
  Finding write(FailureGroup group, Optional<Minimal> minimal) throws IOException {
    String name = group.fileName();
    String found = command("replay", file(name, CampaignFolder.FOUND));
    Finding finding =
        minimal.isPresent()
            ? finding(group, minimal, command("run", file(name, CampaignFolder.MINIMAL)))
            : finding(group, minimal, found);
    SeedRun run = group.smallest();
    Scenario recording = run.scenario().recording(run.result(), environment.version());
    Map<String, String> files = new TreeMap<>();
    files.put(
        CampaignFolder.FOUND, new ScenarioWriter(protocols).print(recording, Optional.empty()));
    files.put(CampaignFolder.TEXT, text(finding, minimal, found));
    minimal.ifPresent(small ->
        files.put(
            CampaignFolder.MINIMAL,
            MinimalText.of(small, protocols, finding.replay(), finding.goOn())));
    folder.write(name, files);
    return finding;
  }

  /** Returns the finding for a failure group whose files may not have been written. */
  Finding finding(FailureGroup group) {
    Path found = file(group.fileName(), CampaignFolder.FOUND);
    boolean written = Files.exists(found);
    return finding(
        group,
        Optional.empty(),
        written ? command("replay", found) : again.apply(group.seeds().getFirst()));
  }

  private Finding finding(FailureGroup group, Optional<Minimal> minimal, String replay) {
    Violation violation =
        minimal.map(Minimal::violation).orElseGet(() -> group.smallest().violation().orElseThrow());
    String name = group.fileName();
    return new Finding(
        Finding.Kind.FAILURE,
        violation.check(),
        name,
        violation.message(),
        FailureText.of(violation),
        group.seeds(),
        group.count(),
        minimal
            .filter(small -> !small.keepsLoad())
            .map(small -> OptionalInt.of(small.steps().size()))
            .orElse(OptionalInt.empty()),
        folder.of(name),
        replay,
        minimal.filter(Minimal::isCutShort).map(small -> shrink(name, CampaignFolder.MINIMAL)),
        violation.headline());
  }

  private String shrink(String finding, String file) {
    return command("shrink", file(finding, file));
  }

  private String text(Finding finding, Optional<Minimal> minimal, String found) {
    Rows rows = new Rows(INK);
    rows.row(
        finding.count() == 1 ? "seed" : "seeds",
        FailureText.seeds(finding.seeds(), finding.count()));
    rows.row("version", environment.version());
    rows.whole("replay", finding.replay());
    if (minimal.isPresent()) {
      rows.row("shrunk", steps(minimal.get()));
      rows.row("runs", Figures.count(minimal.get().runs()));
      finding.goOn().ifPresent(command -> rows.whole("shrink more", command));
      rows.whole("as found", found);
    } else {
      rows.whole("shrink", shrink(finding.name(), CampaignFolder.FOUND));
    }
    return finding.details() + "\n" + rows;
  }

  private static String steps(Minimal minimal) {
    String steps =
        (minimal.keepsLoad()
                ? Figures.count(minimal.after().operations(), "operation")
                : Figures.count(minimal.steps().size(), "step"))
            + " in the smallest scenario";
    return minimal.isCutShort() ? steps + " so far; the search was cut short" : steps;
  }

  /** Writes the scenario of a run that hung. */
  Finding write(Hang hang) throws IOException {
    String name = "hang-seed-" + hang.scenario().seed();
    Finding finding =
        new Finding(
            Finding.Kind.HANG,
            "hang",
            name,
            FailureText.message(hang),
            FailureText.of(hang),
            List.of(hang.scenario().seed()),
            1,
            OptionalInt.empty(),
            folder.of(name),
            command("run", file(name, CampaignFolder.SCENARIO)));
    Map<String, String> files = new TreeMap<>();
    files.put(
        CampaignFolder.SCENARIO,
        new ScenarioWriter(protocols).print(hang.scenario(), Optional.empty()));
    Rows rows = new Rows(INK);
    rows.row("version", environment.version());
    rows.whole("replay", finding.replay());
    files.put(CampaignFolder.TEXT, finding.details() + "\n" + rows);
    folder.write(name, files);
    return finding;
  }

  /** Writes a scenario that ran differently when it was repeated. */
  Finding write(NondeterministicSeed found) throws IOException {
    String where = where(found.difference());
    String kept = file(NONDETERMINISM, CampaignFolder.SCENARIO).toString();
    String verify =
        ShellCommand.of(environment.command(), classPath, List.of("run", kept, "--verify"));
    folder.write(
        NONDETERMINISM,
        Map.of(
            CampaignFolder.SCENARIO,
            new ScenarioWriter(protocols).print(found.scenario(), Optional.empty()),
            CampaignFolder.TEXT,
            where + "\n\nreplay  " + verify + "\n"));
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
              + Figures.moment(different.time())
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

  /**
   * Returns the finding for a scenario of the regression corpus that still fails. Its files exist
   * already, so nothing is written.
   */
  Finding describe(RegressionFailure regression) {
    return switch (regression) {
      case RegressionFailure.Violated(Path file, Violation violation) ->
          regression(
              file,
              regression.check(),
              violation.message(),
              violation.headline(),
              FailureText.of(violation));
      case RegressionFailure.Hung(Path file, Hang hang) ->
          regression(
              file, regression.check(), hang.describe(), hang.describe(), FailureText.of(hang));
    };
  }

  private Finding regression(
      Path file, String check, String message, String headline, String details) {
    // A scenario inside a failure's folder takes the folder's name.
    Path parent = file.getParent();
    Path named = parent == null || parent.endsWith(CampaignFolder.GRAVEYARD) ? file : parent;
    return new Finding(
        Finding.Kind.GRAVEYARD,
        check,
        "graveyard/" + named.getFileName(),
        message,
        details,
        List.of(),
        0,
        OptionalInt.empty(),
        file,
        command("run", file),
        Optional.empty(),
        headline);
  }

  private Path file(String finding, String name) {
    return folder.of(finding).resolve(name);
  }

  private String command(String command, Path file) {
    return ShellCommand.of(environment.command(), classPath, List.of(command, file.toString()));
  }
}
