package dev.faultline.cli.command.find;

import dev.faultline.cli.command.run.SweepCommand;
import dev.faultline.cli.shard.ShardManifestSet;
import dev.faultline.cli.shard.ShardOption;
import dev.faultline.cli.shard.ShardableCommand;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.FamilyOptions;
import dev.faultline.output.support.JUnitXmlFile;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code merge} command: completes the command that the parts of its shards name. */
@Command(
    name = "merge",
    modelTransformer = FamilyOptions.ProgramOnly.class,
    description = {
      "Combines the parts that fuzz or sweep wrote with --shard.",
      "The findings, files and exit code are those of the same command on one machine. It needs",
      "the shards' scenario files at the same paths, and the same --classpath or --bin."
    },
    footer = {
      "",
      "Examples:",
      "  faultline merge faultline-out/parts",
      "  faultline merge part-1 part-2 part-3 --junit-xml fuzz.xml"
    })
public final class MergeCommand implements Callable<Integer> {
  private final CliEnvironment environment;

  @Parameters(
      arity = "1..*",
      paramLabel = "DIR",
      description = "folders that contain the parts of all shards, directly or in subfolders")
  private List<Path> folders = List.of();

  @Option(
      names = "--jobs",
      paramLabel = "J",
      description = "runs to execute in parallel; does not affect results (default: one per core)")
  private int jobs = Runtime.getRuntime().availableProcessors();

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "writes to DIR/<name>/, as fuzz or sweep does (default: faultline-out)")
  private Path out = Path.of("faultline-out");

  @Option(
      names = "--junit-xml",
      paramLabel = "FILE",
      description = "also writes a JUnit XML report; only for the parts of fuzz")
  private @Nullable Path junitXml;

  @Option(names = "--json", description = "prints the results as one JSON object")
  private boolean json;

  @Option(names = "--open", description = "opens in the browser what fuzz or sweep would")
  private boolean open;

  @Mixin private VerbosityOptions verbosity;

  @Mixin private ClassPathOption classPath;

  @Spec private CommandSpec spec;

  public MergeCommand(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Integer call() throws IOException {
    if (junitXml != null) {
      // CI must not publish an earlier report if the parts are refused.
      new JUnitXmlFile(junitXml, environment.files()).prepare();
    }
    ShardManifestSet parts = ShardManifestSet.read(folders, environment.version());
    List<String> stored = parts.plan().command();
    ShardableCommand command =
        switch (stored.isEmpty() ? "" : stored.getFirst()) {
          case "fuzz" -> new FuzzCommand(environment, Optional.empty());
          case "sweep" -> new SweepCommand(environment, Optional.empty());
          default -> throw damaged(parts);
        };
    if (junitXml != null && command instanceof SweepCommand) {
      throw new ParameterException(
          spec.commandLine(),
          "--junit-xml: expected the shard results of fuzz, got those of a sweep");
    }
    List<String> program = FamilyOptions.programArguments(spec, List.of());
    if (!program.isEmpty() && !stored.getLast().equals("--")) {
      throw new ParameterException(
          spec.commandLine(),
          program.getFirst() + ": the shards ran scenario files, which name their programs");
    }
    parse(command, parts);
    try {
      return command.merge(parts);
    } catch (ParameterException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  /** Gives the command the options of the shards, and those of this machine. */
  private void parse(ShardableCommand command, ShardManifestSet parts) {
    List<String> stored = parts.plan().command().subList(1, parts.plan().command().size());
    // A part is data: it must not choose where files are written or which code is run.
    boolean hasOnlySharedOptions =
        stored.stream()
            .takeWhile(word -> !word.equals("--"))
            .map(word -> word.split("=", 2)[0])
            .allMatch(name -> name.startsWith("--") && !ShardOption.isLocal(name));
    if (!hasOnlySharedOptions) {
      throw damaged(parts);
    }
    List<String> words = new ArrayList<>(localOptions());
    words.addAll(stored);
    try {
      new CommandLine(command)
          .setCaseInsensitiveEnumValuesAllowed(true)
          .setExpandAtFiles(false)
          .parseArgs(words.toArray(String[]::new));
    } catch (ParameterException e) {
      throw damaged(parts);
    }
  }

  private List<String> localOptions() {
    List<String> words = new ArrayList<>(List.of("--jobs=" + jobs, "--out=" + out));
    if (junitXml != null) {
      words.add("--junit-xml=" + junitXml);
    }
    if (json) {
      words.add("--json");
    }
    if (open) {
      words.add("--open");
    }
    words.addAll(verbosityOptions());
    words.addAll(FamilyOptions.programArguments(spec, List.of()));
    return classPath.appendedTo(words);
  }

  private List<String> verbosityOptions() {
    return switch (verbosity.in(environment)) {
      case QUIET -> List.of("--quiet");
      case NORMAL -> List.of();
      case VERBOSE -> List.of("--verbose");
    };
  }

  private static ScenarioException damaged(ShardManifestSet parts) {
    return parts.all().getFirst().damaged("it was not written by a command with --shard");
  }
}
