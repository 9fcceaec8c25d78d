package dev.faultline.junit;

import dev.faultline.campaign.Hang;
import dev.faultline.campaign.HungRunRecorder;
import dev.faultline.cli.Main;
import dev.faultline.cli.Version;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.explore.Counterexample;
import dev.faultline.output.fuzz.CampaignFolder;
import dev.faultline.output.record.ChecksumComment;
import dev.faultline.output.record.OutputFiles;
import dev.faultline.output.record.ReportPageDataAssembler;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.RunRecorder;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.outside.Agent;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Writes the failures of tests: one folder per seed, as {@code faultline run} does, and one Java
 * argument file {@code cli} that starts Faultline with the test's class path. A replay therefore
 * needs no installation and finds the protocol.
 */
final class TestFailureFileWriter {
  private static final String FOLDER = "faultline";

  private final Path root;
  private final Path out;
  private final OutputFiles files = OutputFiles.withNotesOnStandardError();

  private TestFailureFileWriter(Path root, Path out) {
    this.root = root;
    this.out = out;
  }

  /** Returns the files of the test with this subfolder. */
  static TestFailureFileWriter below(String test) {
    Path root =
        Path.of(System.getProperty("faultline.out", defaultRoot().toString())).toAbsolutePath();
    return new TestFailureFileWriter(root, root.resolve(test));
  }

  /** Returns the default folder: under {@code build} for Gradle, otherwise under {@code target}. */
  private static Path defaultRoot() {
    boolean gradle =
        Files.exists(Path.of("build.gradle")) || Files.exists(Path.of("build.gradle.kts"));
    return Path.of(gradle ? "build" : "target", FOLDER);
  }

  /**
   * Records a run.
   *
   * @param others adds further files
   * @param recorded receives the contents before they are written
   * @return its folder
   * @throws IOException when it cannot be written
   */
  Path write(
      CompletedRun run,
      Execution execution,
      RunFolder.Illustrator others,
      Consumer<RunFolder.Contents> recorded)
      throws IOException {
    RunFolder folder = new RunFolder(out, run.scenario().name(), run.result().seed());
    String version = Version.current().toString();
    String replay = replay(folder.path());
    RunFolder.Contents contents =
        RunRecorder.record(run, execution, false, version, replay, Progress.NONE);
    recorded.accept(contents);
    // Charts would double the time that a failure takes; a replay by `run` draws them.
    folder.write(contents, others);
    writeArgumentFile();
    return folder.path();
  }

  /**
   * Records a hung run, with the scenario that reproduces the hang.
   *
   * @return its folder
   * @throws IOException when it cannot be written
   */
  Path writeUnended(Hang hang, Protocols protocols) throws IOException {
    Scenario scenario = hang.scenario();
    RunFolder folder = new RunFolder(out, scenario.name(), scenario.seed());
    folder.writeUnended(
        new ScenarioWriter(protocols).print(scenario, Optional.empty()),
        HungRunRecorder.record(hang, protocols)
            .map(recorded ->
                ReportPageDataAssembler.of(
                    recorded, Version.current().toString(), run(folder.path()))));
    writeArgumentFile();
    return folder.path();
  }

  /**
   * Writes the scenario of a counterexample.
   *
   * @return its file
   * @throws IOException when it cannot be written
   */
  Path write(Counterexample found) throws IOException {
    Path file = RunFolder.ofScenario(out, found.scenario().name()).resolve(Counterexample.FILE);
    files.write(file, found.yaml(), ChecksumComment.SCENARIO);
    writeArgumentFile();
    return file;
  }

  /** The folder of a seed's failure, which need not exist. */
  Path folderOf(Scenario scenario, long seed) {
    return new RunFolder(out, scenario.name(), seed).path();
  }

  /** The command that runs the scenario in a folder. */
  String run(Path folder) {
    return command("run", folder.resolve(RunFolder.SCENARIO).toString());
  }

  /** The command that replays what is in a folder, from wherever it is typed. */
  String replay(Path folder) {
    return command("replay", folder.toString());
  }

  /** The command that shrinks the failure in a folder. */
  String shrink(Path folder) {
    String minimal = folder.resolve(CampaignFolder.MINIMAL).toString();
    return command("shrink", folder.toString(), "--out", minimal);
  }

  /** The command with these arguments, from wherever it is typed. */
  String command(String... arguments) {
    return ShellCommand.of("@" + argumentFile(), List.of(arguments));
  }

  private Path argumentFile() {
    return root.resolve("cli");
  }

  /** Writes the argument file atomically, because other processes may write it concurrently. */
  private void writeArgumentFile() throws IOException {
    String options =
        Agent.options().stream().map(option -> quoted(option) + "\n").collect(Collectors.joining())
            + quoted("-Dfaultline.command=@" + argumentFile())
            + "\n--enable-native-access=ALL-UNNAMED\n-Dslf4j.internal.verbosity=ERROR\n-cp\n"
            + quoted(absolute(System.getProperty("java.class.path")))
            + "\n"
            + Main.class.getName()
            + "\n";
    files.write(argumentFile(), options, ChecksumComment.JAVA_ARGUMENTS);
  }

  /** Quotes an option for a Java argument file. */
  private static String quoted(String option) {
    return "\"" + option.replace("\\", "\\\\") + "\"";
  }

  private static String absolute(String classPath) {
    return Arrays.stream(classPath.split(File.pathSeparator, -1))
        .map(part -> Path.of(part).toAbsolutePath().toString())
        .collect(Collectors.joining(File.pathSeparator));
  }
}
