package dev.faultline.cli;

import dev.faultline.cli.command.check.CheckCommand;
import dev.faultline.cli.command.explore.ExploreCommand;
import dev.faultline.cli.command.find.BisectCommand;
import dev.faultline.cli.command.find.BisectStepCommand;
import dev.faultline.cli.command.find.CampaignRerunCommand;
import dev.faultline.cli.command.find.FuzzCommand;
import dev.faultline.cli.command.find.MergeCommand;
import dev.faultline.cli.command.find.ScoreCommand;
import dev.faultline.cli.command.find.ShrinkCommand;
import dev.faultline.cli.command.find.ToleratesCommand;
import dev.faultline.cli.command.inspect.DebugCommand;
import dev.faultline.cli.command.inspect.ExplainCommand;
import dev.faultline.cli.command.inspect.LikelihoodCommand;
import dev.faultline.cli.command.inspect.ListCommand;
import dev.faultline.cli.command.inspect.ShowCommand;
import dev.faultline.cli.command.inspect.TraceCommand;
import dev.faultline.cli.command.inspect.ValidateCommand;
import dev.faultline.cli.command.reference.CompletionCommand;
import dev.faultline.cli.command.reference.HelpCommand;
import dev.faultline.cli.command.reference.NewCommand;
import dev.faultline.cli.command.reference.SchemaCommand;
import dev.faultline.cli.command.run.CompareCommand;
import dev.faultline.cli.command.run.ReplayCommand;
import dev.faultline.cli.command.run.RunCommand;
import dev.faultline.cli.command.run.SweepCommand;
import dev.faultline.cli.command.run.TestCommand;
import dev.faultline.cli.command.run.VerificationRerunCommand;
import dev.faultline.cli.shard.RemoteExecutionCluster;
import dev.faultline.cli.watch.WatchOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.CommandFailureReporter;
import dev.faultline.output.support.CommandLines;
import dev.faultline.output.support.CommandPlugin;
import dev.faultline.output.support.ExitCode;
import dev.faultline.scenario.SecretVariables;
import dev.faultline.scenario.tree.SecretKeyDetector;
import dev.faultline.simulation.loading.PluginLoader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The command-line application: it turns arguments into an exit code, and never exits the JVM. */
public final class Faultline {
  private static final List<String> VERSION_OPTIONS = List.of("--version", "-V");

  private final CliEnvironment environment;
  private final Optional<RemoteExecutionCluster> cluster;

  Faultline(CliEnvironment environment) {
    this(environment, Optional.empty());
  }

  private Faultline(CliEnvironment environment, Optional<RemoteExecutionCluster> cluster) {
    this.environment = environment;
    this.cluster = cluster;
  }

  /** Runs a command with the ranges of {@code fuzz} and {@code sweep} on a cluster. */
  public static int runOn(
      RemoteExecutionCluster cluster, CliEnvironment environment, String... arguments) {
    return new Faultline(environment, Optional.of(cluster)).run(arguments);
  }

  /** Runs a command and returns its exit code. */
  int run(String... arguments) {
    int code = execute(SecretVariables.in(environment.variables()), arguments);
    boolean lost = environment.out().checkError();
    if (lost) {
      environment.complain("faultline: not all output could be written");
    }
    environment.err().flush();
    return lost ? ExitCode.INTERNAL_ERROR : ExitCode.afterWriting(code, environment.files());
  }

  /** Also catches JVM errors such as a stack overflow, which bypass picocli's handlers. */
  private int execute(SecretVariables secrets, String... arguments) {
    if (arguments.length == 1 && VERSION_OPTIONS.contains(arguments[0])) {
      environment.out().println(HelpLayout.versionLine(environment.version()));
      return ExitCode.AS_EXPECTED;
    }
    try {
      return command(arguments)
          .setExecutionStrategy(parsed -> execute(parsed, secrets))
          .execute(arguments);
    } catch (StackOverflowError | OutOfMemoryError | LinkageError e) {
      return failed(e);
    }
  }

  /** Returns the parser for these arguments. */
  CommandLine command(String... arguments) {
    CommandLine root = new CommandLine(new RootCommand());
    for (Object command : commandsFor(arguments)) {
      // Only this constructor applies the command's model transformer.
      root.addSubcommand(command instanceof CommandLine parser ? parser : new CommandLine(command));
    }
    root.setCaseInsensitiveEnumValuesAllowed(true);
    HelpLayout.apply(root, environment.version());
    root.setColorScheme(
        CommandLine.Help.defaultColorScheme(environment.ink().colours() ? Ansi.ON : Ansi.OFF));
    root.setOut(environment.out());
    root.setErr(environment.err());
    root.setParameterExceptionHandler((exception, words) -> usageError(exception));
    root.setExecutionExceptionHandler((exception, failed, result) -> failed(exception));
    return root;
  }

  /** Reading the options of all commands takes longer than many of them run. */
  private List<Object> commandsFor(String... arguments) {
    Map<String, Supplier<Object>> builtIn = builtInCommands();
    Supplier<Object> named = arguments.length == 0 ? null : builtIn.get(arguments[0]);
    if (named != null) {
      return List.of(named.get());
    }
    List<Object> all = new ArrayList<>();
    builtIn.values().forEach(command -> all.add(command.get()));
    for (CommandPlugin plugin : PluginLoader.providers(CommandPlugin.class)) {
      all.add(plugin.create(environment));
    }
    all.add(new CompletionCommand(environment));
    all.add(new HelpCommand());
    return all;
  }

  /** Returns the commands that need no other, by their names. */
  Map<String, Supplier<Object>> builtInCommands() {
    Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
    commands.put("run", () -> new RunCommand(environment));
    commands.put("test", () -> new TestCommand(environment));
    commands.put("fuzz", () -> new FuzzCommand(environment, cluster));
    commands.put("explore", () -> new ExploreCommand(environment));
    commands.put("merge", () -> new MergeCommand(environment));
    commands.put("replay", () -> new ReplayCommand(environment));
    commands.put("compare", () -> new CompareCommand(environment));
    commands.put("sweep", () -> new SweepCommand(environment, cluster));
    commands.put("shrink", () -> new ShrinkCommand(environment));
    commands.put("bisect", () -> new BisectCommand(environment));
    commands.put("tolerates", () -> new ToleratesCommand(environment));
    commands.put("score", () -> new ScoreCommand(environment));
    commands.put("check", () -> new CheckCommand(environment));
    commands.put("list", () -> new ListCommand(environment));
    commands.put("validate", () -> new ValidateCommand(environment));
    commands.put("show", () -> new ShowCommand(environment));
    commands.put("explain", () -> new ExplainCommand(environment));
    commands.put("likelihood", () -> new LikelihoodCommand(environment));
    commands.put("trace", () -> new TraceCommand(environment));
    commands.put("debug", () -> new DebugCommand(environment));
    commands.put("new", () -> new NewCommand(environment));
    commands.put("schema", () -> new SchemaCommand(environment));
    commands.put(VerificationRerunCommand.NAME, () -> new VerificationRerunCommand(environment));
    commands.put(CampaignRerunCommand.NAME, () -> new CampaignRerunCommand(environment));
    commands.put(BisectStepCommand.NAME, () -> new BisectStepCommand(environment));
    return commands;
  }

  private int execute(ParseResult parsed, SecretVariables secrets) {
    Optional<WatchOption> watch = WatchOption.in(parsed, cluster.isPresent());
    if (watch.isPresent() && !environment.listener().isWatching()) {
      return watch.get().watch(environment, Faultline::runExpanded, parsed.expandedArgs());
    }
    watch.ifPresent(option -> environment.listener().temporaryOutput().ifPresent(option::setOut));
    SecretArgumentMasker.classPath(parsed).ifPresent(option -> option.use(environment));
    return executeWithoutSecrets(parsed, secrets);
  }

  static int runExpanded(CliEnvironment environment, List<String> arguments) {
    return new Faultline(environment).run(CommandLines.escaped(arguments));
  }

  private int executeWithoutSecrets(ParseResult parsed, SecretVariables secrets) {
    SecretArgumentMasker.Masked masked;
    try {
      masked = SecretArgumentMasker.masked(parsed, secrets);
    } catch (RuntimeException e) {
      return failed(e); // picocli handles only the exceptions of commands
    }
    if (masked.arguments().equals(parsed.expandedArgs())) {
      SecretArgumentMasker.classPath(parsed).ifPresent(option -> option.use(secrets));
      return new CommandLine.RunLast().execute(parsed);
    }
    masked.warnings().forEach(environment::warn);
    return execute(masked.secrets(), CommandLines.escaped(masked.arguments()));
  }

  private int usageError(ParameterException exception) {
    environment.complain(
        SecretKeyDetector.masked(
            UsageErrorHandler.explain(exception, environment.quotedCommand())));
    return ExitCode.BAD_INPUT;
  }

  private int failed(Throwable exception) {
    return CommandFailureReporter.report(exception, environment);
  }
}
