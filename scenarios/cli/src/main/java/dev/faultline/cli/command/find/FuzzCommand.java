package dev.faultline.cli.command.find;

import dev.faultline.campaign.CampaignEnd;
import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.FailureReplayVerifier;
import dev.faultline.campaign.SeedRangeResult;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.fuzz.CampaignBudget;
import dev.faultline.campaign.fuzz.CampaignDeterminismChecker;
import dev.faultline.campaign.fuzz.FuzzCampaign;
import dev.faultline.campaign.fuzz.FuzzListener;
import dev.faultline.campaign.fuzz.FuzzPlan;
import dev.faultline.campaign.fuzz.FuzzResult;
import dev.faultline.campaign.fuzz.ShrinkCpuBudget;
import dev.faultline.campaign.publish.CampaignReport;
import dev.faultline.campaign.publish.GitHubActionsFormatter;
import dev.faultline.campaign.publish.JUnitXml;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.cli.command.run.RunDeterminismVerifier;
import dev.faultline.cli.command.run.VerificationRerunCommand;
import dev.faultline.cli.shard.RemoteExecutionCluster;
import dev.faultline.cli.shard.ShardManifest;
import dev.faultline.cli.shard.ShardManifestSet;
import dev.faultline.cli.shard.ShardOutputWriter;
import dev.faultline.cli.shard.ShardableCommand;
import dev.faultline.cli.shard.WorkShard;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.output.fuzz.CampaignFolder;
import dev.faultline.output.fuzz.CampaignFolders;
import dev.faultline.output.fuzz.CampaignJson;
import dev.faultline.output.fuzz.CampaignSource;
import dev.faultline.output.fuzz.CampaignSummary;
import dev.faultline.output.fuzz.ConciseCampaignSummary;
import dev.faultline.output.fuzz.CorpusAdvice;
import dev.faultline.output.fuzz.OverrideWarnings;
import dev.faultline.output.fuzz.RegressionCorpus;
import dev.faultline.output.support.BrowserLauncher;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FamilyOptions;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.support.GitHubActionsPublisher;
import dev.faultline.output.support.JUnitXmlFile;
import dev.faultline.output.support.ParallelJobLimit;
import dev.faultline.output.support.ShellCommand;
import dev.faultline.output.support.TranslatedScenario;
import dev.faultline.output.sweep.CodeDigest;
import dev.faultline.output.terminal.FlawDescription;
import dev.faultline.output.terminal.MainFigures;
import dev.faultline.output.terminal.SummaryLayout;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.output.terminal.Verbosity;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.sweep.Digest;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code fuzz} command: runs scenarios under many seeds. */
@Command(
    name = "fuzz",
    modelTransformer = FamilyOptions.class,
    description = "Runs scenarios under many seeds and shrinks the failures.",
    footer = {
      "",
      "Examples:",
      "  faultline fuzz raft/chaotic-network",
      "  faultline fuzz my-scenarios/*.yaml --time 10m --stop-after 1 --junit-xml fuzz.xml",
      "  faultline fuzz raft/calm --seeds 100000 --shard 3/16",
      "  faultline fuzz --bin ./my-node --workload broadcast"
    })
public final class FuzzCommand implements Callable<Integer>, ShardableCommand {
  private final CliEnvironment environment;
  private final Optional<RemoteExecutionCluster> cluster;
  private final List<CampaignReport> reports = new ArrayList<>();
  private final List<String> conclusions = new ArrayList<>();
  private final Map<String, List<Diagnostic>> inputDiagnostics = new HashMap<>();
  private final List<Integer> codes = new ArrayList<>();

  private Optional<TranslatedScenario> translated = Optional.empty();

  /** The overrides that replace the program of scenario files. */
  private List<String> programOverrides = List.of();

  /** The time limit of all campaigns. */
  private Optional<Duration> time = Optional.empty();

  @Mixin private FuzzOptions options;

  @Spec private CommandSpec spec;

  /** Runs one campaign: on this machine, from the parts of shards, or on a cluster. */
  private interface CampaignRunner {
    RemoteExecutionCluster.Campaign run(FuzzPlan plan, FuzzListener listener) throws IOException;

    static CampaignRunner of(BiFunction<FuzzPlan, FuzzListener, FuzzResult> campaign) {
      return (plan, listener) ->
          new RemoteExecutionCluster.Campaign(campaign.apply(plan, listener), List.of());
    }
  }

  /** Creates the command, which runs its seeds on the cluster if there is one. */
  public FuzzCommand(CliEnvironment environment, Optional<RemoteExecutionCluster> cluster) {
    this.environment = environment;
    this.cluster = cluster;
  }

  @Override
  public Integer call() throws IOException {
    return withOptions(this::run);
  }

  private interface Action {
    int run() throws IOException;
  }

  /** Reads the options, and keeps the scenario that they may describe while the action runs. */
  private int withOptions(Action action) throws IOException {
    validateOptions();
    time = options.time();
    translated = FamilyOptions.read(spec, options.scenarios);
    if (translated.isEmpty() && options.scenarios.isEmpty()) {
      throw FamilyOptions.missingScenario(spec);
    }
    programOverrides = FamilyOptions.programOverrides(spec, options.scenarios, environment);
    options.overrides =
        Stream.concat(programOverrides.stream(), options.overrides.stream()).toList();
    translated.ifPresent(any -> environment.listener().onTranslatedScenario());
    try {
      return action.run();
    } finally {
      if (translated.isPresent()) {
        translated.get().close();
      }
    }
  }

  private int run() throws IOException {
    if (cluster.isPresent()) {
      return runOn(cluster.get());
    }
    Optional<WorkShard> shard = options.shard();
    Protocols protocols = options.classPath.protocols();
    Map<String, Scenario> scenarios = load(protocols);
    CampaignSettings settings = settings(scenarios.values(), protocols);
    if (shard.isPresent()) {
      return runShard(shard.get(), scenarios.values(), settings, protocols);
    }
    time = options.time(scenarios.values(), protocols);
    return runAll(scenarios, settings, protocols, CampaignRunner.of(FuzzCampaign::run));
  }

  private int runOn(RemoteExecutionCluster machines) throws IOException {
    options.shardOption.refuseOnCluster();
    if (options.noFiles) {
      throw options.shardOption.conflictOnCluster(
          "--no-files", "a seed that ends a worker is reported by its file");
    }
    if (options.strategy.learns()) {
      throw options.shardOption.conflictOnCluster(
          "--strategy " + options.strategy, "its seeds depend on earlier ones; use random or pct");
    }
    Protocols protocols = options.classPath.protocols();
    Map<String, Scenario> scenarios = load(protocols);
    CampaignSettings settings = settings(scenarios.values(), protocols);
    if (options.junitXml != null) {
      // CI must not publish an earlier report if the cluster does not answer.
      new JUnitXmlFile(options.junitXml, environment.files()).prepare();
    }
    machines.connect(options.classPath);
    return runAll(scenarios, settings, protocols, machines::fuzz);
  }

  private int runShard(
      WorkShard shard,
      Collection<Scenario> scenarios,
      CampaignSettings settings,
      Protocols protocols)
      throws IOException {
    List<String> program = FamilyOptions.programArguments(spec, options.scenarios);
    if (!programOverrides.isEmpty()) {
      throw options.shardOption.conflict(
          program.getFirst() + " beside a scenario file",
          programOverrides.stream()
              .map(each -> " --set " + ShellCommand.quoted(each))
              .collect(Collectors.joining("", "use", "")));
    }
    List<String> command = options.shardOption.sharedCommand(program.isEmpty());
    ShardManifest.Plan shared =
        new ShardManifest.Plan(
            environment.version(), command, code(), digest(scenarios, protocols));
    try (ShardOutputWriter writer =
        new ShardOutputWriter(options.out, shared, shard, environment.files())) {
      FuzzShardRunner running =
          new FuzzShardRunner(environment, shard, writer, settings.seeds(), scenarios.size());
      environment.interruption().listen();
      CampaignBudget budget = new CampaignBudget(settings, options.time(), scenarios.size());
      for (Scenario scenario : scenarios) {
        if (!running.run(plan(scenario, protocols, budget, List.of(), Optional.empty()))) {
          break;
        }
        budget.spend(0);
      }
      return running.finish(options.classPath.appendedTo(program));
    }
  }

  @Override
  public int merge(ShardManifestSet parts) throws IOException {
    return withOptions(() -> mergeParts(parts));
  }

  private int mergeParts(ShardManifestSet parts) throws IOException {
    Protocols protocols = options.classPath.protocols();
    parts.requireCode(code());
    Map<String, Scenario> scenarios = load(protocols);
    CampaignSettings settings = settings(scenarios.values(), protocols);
    parts.requireScenarios(digest(scenarios.values(), protocols));
    List<String> names = scenarios.values().stream().map(Scenario::name).toList();
    List<List<SeedRangeResult>> ranges = parts.ranges(settings.seeds(), names.size());
    // The ranges determine the exit code, so that it is that of one machine.
    parts.reportProblems(environment);
    return runAll(
        scenarios,
        settings,
        protocols,
        CampaignRunner.of((plan, listener) ->
            FuzzCampaign.merge(plan, ranges.get(names.indexOf(plan.scenario().name())), listener)));
  }

  private String code() throws IOException {
    return CodeDigest.of(environment.version(), options.classPath.path(), options.out);
  }

  private String digest(Collection<Scenario> scenarios, Protocols protocols) {
    Digest digest = new Digest();
    scenarios.forEach(each ->
        digest.add(
            new ScenarioWriter(protocols).printWithSecrets(each)
                + CodeDigest.ofPrograms(each, options.out)));
    return digest.finish();
  }

  /** Runs and reports a campaign for each scenario, and returns the exit code. */
  private int runAll(
      Map<String, Scenario> scenarios,
      CampaignSettings settings,
      Protocols protocols,
      CampaignRunner campaign)
      throws IOException {
    try (CampaignFolders folders = open(scenarios)) {
      if (options.junitXml != null) {
        new JUnitXmlFile(options.junitXml, environment.files()).prepare();
      }
      environment.interruption().listen();
      try {
        fuzz(scenarios, settings, protocols, folders, campaign);
      } catch (IOException | RuntimeException | Error e) {
        publishAfterFailure(e);
        throw e;
      }
      publish();
    }
    return ExitCode.mostSevere(codes);
  }

  private CampaignSettings settings(Collection<Scenario> scenarios, Protocols protocols) {
    CampaignSettings settings = options.settings(scenarios, protocols);
    return settings.withJobs(ParallelJobLimit.apply(settings.jobs(), scenarios, environment::warn));
  }

  /** Validates all options before any work starts. */
  private void validateOptions() {
    BrowserLauncher.requireFiles(options.open, options.noFiles, spec);
    if (options.canary && options.noCanary) {
      throw new ParameterException(
          spec.commandLine(), "--canary and --no-canary exclude each other");
    }
    try {
      options.time();
      options.maxUndecided();
      options.shrinkOptions.effort();
      options.settings();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  /** Loads the scenarios, keyed by their command-line arguments. */
  private Map<String, Scenario> load(Protocols protocols) {
    ScenarioLoader loader = new ScenarioLoader(protocols);
    if (translated.isPresent()) {
      List<Diagnostic> found = new ArrayList<>();
      Scenario scenario =
          translated
              .get()
              .load(loader.reportingTo(found::add), options.overrides, environment::remark);
      found.addAll(translated.get().campaignDiagnostics());
      found.addAll(
          ofOverrides(scenario.name(), translated.get().file(), scenario, loader, protocols));
      announce(scenario.name(), ScenarioDiagnostics.redacted(scenario, protocols, found));
      return Map.of(scenario.name(), scenario);
    }
    List<Scenario> loaded = new ArrayList<>();
    for (String argument : options.scenarios) {
      Path file = environment.findScenario(argument);
      List<Diagnostic> found = new ArrayList<>();
      Scenario scenario =
          loader.reportingTo(found::add).load(file, options.overrides).withoutExploreSection();
      loaded.add(scenario);
      found.addAll(ofOverrides(argument, file, scenario, loader, protocols));
      announce(argument, ScenarioDiagnostics.redacted(scenario, protocols, found));
    }
    return CampaignNames.byArgument(options.scenarios, loaded);
  }

  private void announce(String argument, Diagnostics diagnostics) {
    environment.report(diagnostics);
    inputDiagnostics.put(argument, diagnostics.all());
  }

  /** Warns of each {@code --set} that the randomly drawn settings would silently replace. */
  private List<Diagnostic> ofOverrides(
      String argument, Path file, Scenario scenario, ScenarioLoader loader, Protocols protocols) {
    Swarm swarm = new Swarm(protocols).untargeted();
    List<Diagnostic> found = new ArrayList<>();
    // Those that stand for the program come first, and the user has not typed them.
    for (int i = programOverrides.size(); i < options.overrides.size(); i++) {
      List<String> others = new ArrayList<>(options.overrides);
      String override = others.remove(i);
      OverrideWarnings.warning(override, argument, () -> loader.load(file, others), scenario, swarm)
          .map(CommonDiagnostics.OVERRIDE::of)
          .ifPresent(found::add);
    }
    found.addAll(ScenarioDiagnostics.ofOverrides(scenario, options.overrides));
    return found;
  }

  private void fuzz(
      Map<String, Scenario> scenarios,
      CampaignSettings settings,
      Protocols protocols,
      CampaignFolders folders,
      CampaignRunner campaign)
      throws IOException {
    CampaignBudget budget = new CampaignBudget(settings, time, scenarios.size());
    Optional<FuzzPlan.Shrinking> shrinking = shrinking(settings.jobs(), scenarios.size());
    for (Map.Entry<String, Scenario> entry : scenarios.entrySet()) {
      if (budget.isSpent() || environment.isCancelled()) {
        environment.complain("faultline: " + entry.getKey() + " was not started");
        codes.add(ExitCode.UNDECIDED);
        continue;
      }
      Scenario scenario = entry.getValue();
      CampaignFolder folder = folders.of(scenario.name());
      List<Path> moved = folder.moveFindingsToCorpus();
      List<Path> stored = folder.regressionCorpus().loadableScenarios(protocols, environment::warn);
      List<Path> corpus = stored;
      List<String> notes = new ArrayList<>();
      if (translated.isPresent()) {
        // Commands with different options share a folder.
        corpus = RegressionCorpus.relatedTo(scenario, corpus, protocols, notes::add);
      } else if (replacesProgram(entry.getKey(), scenario, protocols)) {
        corpus = RegressionCorpus.withProgramOf(scenario, corpus, protocols, notes::add);
      }
      FuzzPlan plan = plan(scenario, protocols, budget, corpus, shrinking);
      List<String> arguments =
          translated.map(TranslatedScenario::arguments).orElse(List.of(entry.getKey()));
      Function<Seeds, String> rerun =
          seeds -> options.rerunCommand(environment.command(), arguments, seeds);
      FuzzReporter reporter =
          new FuzzReporter(environment, options, plan, folder, entry.getKey(), rerun);
      notes.forEach(reporter::note);
      reporter.addPrinted(inputDiagnostics.getOrDefault(entry.getKey(), List.of()));
      if (translated.isPresent() && !options.noFiles) {
        reporter.describe(
            "scenario", translated.get().writeTo(options.out, environment.files()).toString());
      }
      RemoteExecutionCluster.Campaign done = campaign.run(plan, reporter);
      FuzzFailureWriter writer =
          new FuzzFailureWriter(
              environment,
              options.classPath,
              protocols,
              scenario,
              folder,
              new FailureReplayVerifier(protocols, plan.settings().hangTimeout()),
              seed -> rerun.apply(new Seeds(seed, 1)));
      CampaignReport report =
          new FatalSeedReportMerger(writer).addTo(reporter.report(done.result()), done.fatal());
      budget.spend(report.result().counts().failed() + done.fatal().size());
      done.fatal().forEach(fatal -> codes.add(fatal.exitCode()));
      CorpusAdvice advice = advice(moved, stored, plan, report);
      Function<TerminalStyle, ConciseCampaignSummary> summary =
          ink -> new ConciseCampaignSummary(report, scenario, reporter.explained(), advice, ink);
      Optional<Path> page = reporter.writePage(summary.apply(TerminalStyle.PAGE));
      codes.add(reporter.exitCode(report));
      conclusions.add(protocols.secrets().redacted(summary.apply(TerminalStyle.PAGE).conclusion()));
      report(report, text(summary.apply(environment.ink()), page), page);
      String prefix = scenarios.size() == 1 ? "" : scenario.name() + ": ";
      environment.listener().onFigures(() -> MainFigures.of(report, prefix));
      if (!options.noFiles) {
        environment.listener().onFolder(folder.path());
      }
      if (cluster.isPresent()) {
        cluster.get().rethrow();
      }
    }
  }

  /** The commands that a campaign prints state its program with {@code --set}. */
  private boolean replacesProgram(String argument, Scenario scenario, Protocols protocols) {
    return !programOverrides.isEmpty()
        || (!options.overrides.isEmpty()
            && scenario.system().hasExternalProcesses()
            && retests(protocols).hasOtherProgram(scenario, environment.findScenario(argument)));
  }

  private RetestCommands retests(Protocols protocols) {
    return new RetestCommands(environment.command(), options.classPath, protocols);
  }

  private CorpusAdvice advice(
      List<Path> moved, List<Path> stored, FuzzPlan plan, CampaignReport report) {
    RetestCommands retests = retests(plan.protocols());
    Set<Path> ran = Set.copyOf(plan.corpus());
    List<Path> skipped = stored.stream().filter(file -> !ran.contains(file)).toList();
    List<String> program =
        translated.isPresent()
            ? FamilyOptions.programArguments(spec, options.scenarios)
            : List.of();
    return new CorpusAdvice(
        moved,
        retests.withOverrides(report.findings(), options.overrides),
        retests.withProgram(skipped, plan.scenario(), program, options.overrides));
  }

  private FuzzPlan plan(
      Scenario scenario,
      Protocols protocols,
      CampaignBudget budget,
      List<Path> corpus,
      Optional<FuzzPlan.Shrinking> shrinking) {
    return new FuzzPlan(
        scenario,
        protocols,
        budget.settings(),
        options.strategy,
        options.beyondBudget,
        options.maxUndecided(),
        corpus,
        shrinking,
        canary(scenario, protocols));
  }

  private Optional<FuzzPlan.Shrinking> shrinking(int jobs, int campaigns) {
    int processors = Math.min(jobs, Runtime.getRuntime().availableProcessors());
    ShrinkCpuBudget budget =
        new ShrinkCpuBudget(options.shrinkOptions.effort().time(), processors, campaigns);
    return options.noShrink
        ? Optional.empty()
        : Optional.of(
            new FuzzPlan.Shrinking(environment.version(), options.shrinkOptions.effort(), budget));
  }

  private Optional<CampaignDeterminismChecker> canary(Scenario scenario, Protocols protocols) {
    if (options.noCanary
        || !(options.canary || options.classPath.runsUserCode(scenario, protocols))) {
      return Optional.empty();
    }
    return Optional.of(
        new CampaignDeterminismChecker(
            protocols,
            options.classPath.appendedTo(List.of(CampaignRerunCommand.NAME)),
            options.classPath.appendedTo(List.of(VerificationRerunCommand.NAME)),
            RunDeterminismVerifier::comparable));
  }

  private CampaignFolders open(Map<String, Scenario> scenarios) throws IOException {
    Map<String, CampaignSource> sources = new LinkedHashMap<>();
    scenarios.forEach((argument, scenario) -> {
      String protocol = scenario.system().protocol();
      sources.put(
          scenario.name(),
          translated.isPresent()
              ? CampaignSource.ofOptions(protocol)
              : CampaignSource.ofFile(
                  protocol, environment.findScenario(argument), environment.library()));
    });
    try {
      if (options.noFiles) {
        return CampaignFolders.temporary(sources.keySet(), environment.files());
      }
      CampaignFolders folders = CampaignFolders.open(options.out, sources, environment.files());
      sources.keySet().stream()
          .map(folders::of)
          .filter(CampaignFolder::isBesideAnother)
          .forEach(folder ->
              environment.remark(
                  "note: another scenario with this name has its own regression corpus; this one uses "
                      + folder.path()));
      return folders;
    } catch (FileSystemException e) {
      throw FileErrors.cannotWrite(options.out, e);
    }
  }

  private String text(ConciseCampaignSummary summary, Optional<Path> page) {
    Verbosity verbosity = options.verbosity.in(environment);
    if (verbosity == Verbosity.VERBOSE) {
      return CampaignSummary.of(summary.report(), summary.advice(), page, environment.ink());
    }
    SummaryLayout layout =
        summary
            .layout()
            .context(FlawDescription.of(summary.scenario(), options.classPath.protocols()));
    page.ifPresent(path -> layout.next("Report", path.toString()));
    boolean followsAnother = !reports.isEmpty() && verbosity == Verbosity.NORMAL;
    return (followsAnother ? "\n" : "")
        + options.classPath.protocols().secrets().redacted(layout.format(verbosity));
  }

  private void report(CampaignReport report, String summary, Optional<Path> page)
      throws IOException {
    reports.add(report);
    if (options.junitXml != null) {
      new JUnitXmlFile(options.junitXml, environment.files()).write(JUnitXml.of(reports));
    }
    if (!options.json) {
      environment.print(summary);
    }
    if (options.open && !options.watch.isSet()) {
      page.ifPresent(path -> BrowserLauncher.show(path, environment));
    }
    if (report.result().end() instanceof CampaignEnd.Broke broke
        && report.result().hasInternalError()) {
      rethrow(broke);
    }
  }

  private static void rethrow(CampaignEnd.Broke broke) {
    if (broke.thrown() instanceof OutOfMemoryError full) {
      throw full;
    }
    throw new IllegalStateException(
        "seed " + broke.seed() + " could not be run: " + broke.thrown(), broke.thrown());
  }

  /** Publishes partial results without letting a write error hide the original failure. */
  private void publishAfterFailure(Throwable failure) {
    try {
      publish();
    } catch (IOException e) {
      failure.addSuppressed(e);
    }
  }

  private void publish() throws IOException {
    if (options.json) {
      environment.out().print(CampaignJson.of(reports));
    }
    GitHubActionsPublisher.publish(
        environment,
        () -> GitHubActionsFormatter.annotations(reports),
        () -> GitHubActionsFormatter.summary(reports, conclusions));
  }
}
