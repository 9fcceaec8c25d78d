package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.Campaign;
import dev.faultline.campaign.CampaignEnd;
import dev.faultline.campaign.CampaignResult;
import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.CampaignVerdict;
import dev.faultline.campaign.CancellableTasks;
import dev.faultline.campaign.FailureGroup;
import dev.faultline.campaign.ProgressMonitor;
import dev.faultline.campaign.SampledRun;
import dev.faultline.campaign.SeedRangeMerger;
import dev.faultline.campaign.SeedRangeMerger.Merged;
import dev.faultline.campaign.SeedRangeResult;
import dev.faultline.campaign.SeedRangeRunner;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.StoredScenarios;
import dev.faultline.campaign.fuzz.CampaignDeterminismChecker.Pending;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.ReservedSeedsStrategy;
import dev.faultline.campaign.search.Strategy;
import dev.faultline.campaign.swarm.BaseScenarioSeedSelector;
import dev.faultline.campaign.swarm.CampaignDiagnostics;
import dev.faultline.campaign.swarm.PinnedScenarioSections;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.campaign.swarm.WrittenRun;
import dev.faultline.check.Verdict;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.execution.Expectations;
import dev.faultline.execution.InterruptibleProgress;
import dev.faultline.execution.ScenarioDiagnostics;
import dev.faultline.execution.Verification;
import dev.faultline.reports.plot.ParallelTasks;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.Vocabulary;
import dev.faultline.scenario.budget.MutatedScenarioBudgetCheck;
import dev.faultline.scenario.file.ScenarioValidator;
import dev.faultline.values.NumberFormats;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs a fuzz campaign over one scenario: its own seed if it is stored, the regression corpus, the
 * search over seeds, shrinking, the determinism canary, and the verdict. It prints nothing and
 * stores no results.
 *
 * <p>To distribute a campaign, call {@link #runRange} anywhere for each range of its seeds, and
 * then {@link #merge} once.
 */
public final class FuzzCampaign {
  private static final String NOT_COMPARED =
      "determinism was not checked: interrupted before the runs were compared with a second JVM";

  /** A sampled seed runs three more times, so this adds about a tenth to a campaign of programs. */
  private static final int EXTERNAL_SEEDS_PER_SAMPLE = 32;

  private final FuzzPlan plan;
  private final FuzzListener listener;
  private final Scenario scenario;
  private final Protocols protocols;
  private final SeedRunner runner;
  private final long began = System.nanoTime();
  private long slowestRangeNanos;
  private boolean canaryFailed;

  private FuzzCampaign(FuzzPlan plan, FuzzListener listener) {
    this.plan = plan;
    this.listener = listener;
    this.scenario = plan.scenario();
    this.protocols = plan.protocols();
    this.runner = new SeedRunner(protocols);
  }

  /** Runs a campaign, and returns when it is over or the listener has cancelled it. */
  public static FuzzResult run(FuzzPlan plan, FuzzListener listener) {
    FuzzCampaign campaign = new FuzzCampaign(plan, listener);
    return campaign.runPhases(campaign::search);
  }

  /**
   * Runs only the search, over some of the plan's seeds.
   *
   * @param checkpoints receives the result so far at intervals
   * @throws IllegalArgumentException if the plan makes seeds depend on each other
   */
  public static SeedRangeResult runRange(
      FuzzPlan plan, Seeds range, FuzzListener listener, Consumer<SeedRangeResult> checkpoints) {
    requireIndependentSeeds(plan);
    FuzzCampaign campaign = new FuzzCampaign(plan, listener);
    CampaignSettings settings = plan.settings().over(range);
    SeedRangeRunner runner =
        new SeedRangeRunner(
            settings,
            campaign.strategy(),
            campaign.facts(),
            campaign.runner,
            listener,
            checkpoints);
    return campaign.searching(settings, runner::run);
  }

  /**
   * Runs a campaign whose search is done. The result is that of {@link #run}, except for times.
   *
   * @param ranges the results of {@link #runRange} for all seeds of the plan, in seed order
   */
  public static FuzzResult merge(
      FuzzPlan plan, Iterable<SeedRangeResult> ranges, FuzzListener listener) {
    requireIndependentSeeds(plan);
    FuzzCampaign campaign = new FuzzCampaign(plan, listener);
    return campaign.runPhases(() -> campaign.merge(ranges));
  }

  private static void requireIndependentSeeds(FuzzPlan plan) {
    if (plan.strategy().learns() || plan.settings().stopAfter().isPresent()) {
      throw new IllegalArgumentException(
          "this campaign cannot be split into ranges, because its seeds depend on earlier ones");
    }
  }

  private FuzzResult runPhases(Supplier<Merged> searchPhase) {
    Optional<OwnSeedRun> own = OwnSeedRun.of(plan, listener::isCancelled);
    if (own.filter(OwnSeedRun::endsCampaign).isPresent()) {
      return endWith(own.get().result());
    }
    own.filter(run -> run.doubts().isEmpty())
        .ifPresent(run -> listener.note(OwnSeedRun.name(scenario) + " ran first, and passed"));
    RegressionCorpusRunner corpus =
        new RegressionCorpusRunner(
            listener, runner, new FixedSettings(scenario, swarm(), protocols));
    corpus.run(plan.corpus(), plan.settings());
    Merged merged = searchPhase.get();
    Optional<WrittenRun> written = runAsWritten(merged, own.isPresent());
    CampaignResult search =
        written
            .flatMap(WrittenRun::run)
            .map(run -> merged.result().withOwnSeed(run, protocols))
            .orElse(merged.result());
    search.undecided().forEach(seed -> listener.note(seed.describe()));
    noteMissedGate(search);
    boolean compares =
        merged.unreproduced().isEmpty() && search.endedNormally() && !search.sample().isEmpty();
    Optional<Pending> canary =
        plan.canary()
            .filter(each -> compares)
            .map(each -> each.start(canarySample(scenario, search)));
    List<FuzzFailure> failures;
    Optional<NondeterministicSeed> nondeterminism;
    try {
      failures = shrink(search);
      nondeterminism =
          merged.unreproduced().stream()
              .findFirst()
              .map(this::reportUnreproduced)
              .or(() -> canary.flatMap(this::finishCanary));
    } finally {
      canary.ifPresent(this::closeCanary);
    }
    List<String> ofOwnSeed =
        own.map(OwnSeedRun::doubts).or(() -> written.map(WrittenRun::doubts)).orElse(List.of());
    CampaignVerdict verdict = verdict(search, ofOwnSeed, corpus, nondeterminism);
    boolean worked =
        nondeterminism.isEmpty()
            && !canaryFailed
            && !search.hasInternalError()
            && !(search.end() instanceof CampaignEnd.CannotWrite);
    boolean asExpected = worked && meetsExpectation(search, corpus.regressions(), verdict);
    CampaignResult timed = search.withWallNanos(slowestRangeNanos + System.nanoTime() - began);
    return new FuzzResult(
        timed, merged.span(), failures, corpus.regressions(), nondeterminism, verdict, asExpected);
  }

  /** The failure is already stored in the user's file, so it is not shrunk or stored again. */
  private FuzzResult endWith(CampaignResult own) {
    List<FuzzFailure> failures =
        own.groups().stream().map(group -> new FuzzFailure(group, Optional.empty())).toList();
    listener.ownSeedFailed(own);
    CampaignVerdict verdict = CampaignVerdict.withoutCoverage(own, plan.maxUndecided());
    return new FuzzResult(
        own,
        1,
        failures,
        List.of(),
        Optional.empty(),
        verdict,
        meetsExpectation(own, List.of(), verdict));
  }

  static List<SampledRun> canarySample(Scenario scenario, CampaignResult search) {
    if (!scenario.system().hasExternalProcesses()) {
      boolean isAtLimit = search.end() instanceof CampaignEnd.EnoughFailures;
      return isAtLimit && !search.groups().isEmpty() ? failedRuns(search) : search.sample();
    }
    // Late seeds ran in a worker that earlier ones had used.
    return search.sample().reversed().stream()
        .limit(Math.ceilDiv(search.counts().total(), EXTERNAL_SEEDS_PER_SAMPLE))
        .toList();
  }

  /**
   * Returns the shortest run of each failure group, but no more runs than the sample has. A
   * campaign that stops at its failure limit claims only that these fail, and nothing about its
   * other seeds.
   */
  private static List<SampledRun> failedRuns(CampaignResult search) {
    return search.groups().stream()
        .map(FailureGroup::smallest)
        .limit(search.sample().size())
        .map(run -> new SampledRun(run.scenario(), run.result().fingerprint()))
        .toList();
  }

  private Merged search() {
    Strategy strategy = strategy();
    List<String> facts = facts();
    CampaignSettings left = plan.settings().since(began);
    CampaignResult result =
        searching(left, () -> Campaign.run(left, strategy, facts, runner, listener));
    return new Merged(result, result.counts().total(), List.of(), 0);
  }

  private <T> T searching(CampaignSettings settings, Supplier<T> search) {
    listener.searchStarted(settings);
    try {
      return search.get();
    } finally {
      listener.searchEnded();
    }
  }

  private Merged merge(Iterable<SeedRangeResult> ranges) {
    SeedRangeMerger merger =
        new SeedRangeMerger(plan.settings(), strategy(), this::firstDraw, facts(), runner);
    ranges.forEach(merger::add);
    Merged merged = merger.finish(listener);
    slowestRangeNanos = merged.result().wallNanos();
    long skipped = merged.span() - merged.result().counts().total();
    if (skipped > 0) {
      listener.note(
          "the seeds are not consecutive: ranges that ended early left out "
              + skipped
              + " of the first "
              + merged.span());
    }
    if (merged.unreproduced().size() > 1) {
      listener.note(
          "these seeds failed in their shards and ran differently in the merge: "
              + merged.unreproduced().stream()
                  .map(each -> Long.toString(each.seed()))
                  .collect(Collectors.joining(", ")));
    }
    if (merged.ignoredFailures() > 0) {
      listener.warning(
          "a seed ended the campaign, so the shards after it are not counted; failed seeds in those shards: "
              + merged.ignoredFailures());
    }
    return merged;
  }

  private NondeterministicSeed reportUnreproduced(Scenario failed) {
    NondeterministicSeed found =
        new NondeterministicSeed(
            failed,
            "seed " + failed.seed() + " failed in its shard and ran differently in the merge",
            new Verification.Finding.Elusive("the shard stored only its fingerprint"));
    try {
      listener.nondeterminism(found);
    } catch (IOException e) {
      listener.canaryFailed(e);
    }
    return found;
  }

  private List<String> facts() {
    return Vocabulary.of(scenario.prepare(protocols).deployment()).facts();
  }

  private Swarm swarm() {
    Swarm usual = new Swarm(protocols).withHangTimeout(plan.settings().hangTimeout());
    return plan.beyondBudget() ? usual.beyondBudget() : usual;
  }

  private Scenario firstDraw(long seed) {
    LongFunction<Scenario> scenarios = swarm().firstDraws(scenario);
    return BaseScenarioSeedSelector.includes(scenario, seed)
        ? scenarios.apply(seed)
        : plan.strategy().over(scenarios).next(seed).scenario();
  }

  private Strategy strategy() {
    Swarm swarm = swarm();
    BudgetSample sample = BudgetSample.of(scenario, plan.settings().seeds(), swarm, protocols);
    listener.beforeSearch(knownDiagnostics(sample));
    LongFunction<Scenario> scenarios = swarm.scenarios(scenario);
    Predicate<Scenario> valid = new ScenarioValidator(protocols).forVariantsOf(scenario);
    Predicate<Scenario> tolerated =
        MutatedScenarioBudgetCheck.forMutations(sample.strictest(), protocols);
    return new ReservedSeedsStrategy(
        plan.strategy().over(scenarios, changed -> valid.test(changed) && tolerated.test(changed)),
        seed -> BaseScenarioSeedSelector.includes(scenario, seed),
        scenarios);
  }

  /** A campaign shows no losses, so stopped servers matter only if they stay down in its seeds. */
  private Diagnostics knownDiagnostics(BudgetSample sample) {
    Predicate<Diagnostic> isBeyondBudget = CommonDiagnostics.BEYOND_BUDGET::matches;
    Optional<Diagnostic> ofSeeds = sample.warning(scenario).filter(any -> !plan.beyondBudget());
    List<Diagnostic> known = new ArrayList<>(CampaignDiagnostics.beforeSearch(scenario, protocols));
    // That of the scenario as it is written says the same, with numbers.
    ofSeeds
        .filter(each -> !isBeyondBudget.test(each) || known.stream().noneMatch(isBeyondBudget))
        .ifPresent(known::addFirst);
    return ScenarioDiagnostics.redacted(scenario, protocols, known)
        .except(each -> ofSeeds.isEmpty() && isBeyondBudget.test(each));
  }

  private void noteMissedGate(CampaignResult search) {
    boolean isMissed =
        search.groups().stream().anyMatch(group -> scenario.hasGate(group.shape().check()));
    if (isMissed
        && scenario.expect() instanceof Expectation.Pass
        && !PinnedScenarioSections.of(scenario, protocols).keepsGates()) {
      listener.note(
          "gates judge every seed that runs the scenario as written; relax this one until it holds for all, or add --set 'skipChecks=[NAME]'");
    }
  }

  /**
   * Runs the scenario's own seed after a search without failures.
   *
   * @param isJudged whether that seed ran first, so that only its diagnostics are missing
   */
  private Optional<WrittenRun> runAsWritten(Merged merged, boolean isJudged) {
    CampaignResult search = merged.result();
    // A seed that ended a worker's JVM has failed the campaign, and this run could end this JVM.
    boolean hadFatalSeed = merged.span() > search.counts().total();
    if (!search.endedNormally()
        || hadFatalSeed
        || !search.groups().isEmpty()
        || (isJudged && !CampaignDiagnostics.listsErrors(scenario))) {
      return Optional.empty();
    }
    CancellableTasks tasks =
        new CancellableTasks(
            listener::isCancelled, 1, plan.settings().hangTimeout(), CancellableTasks.SHORT_GRACE);
    WrittenRun written = WrittenRun.of(scenario, swarm(), protocols, tasks);
    listener.afterSearch(written.diagnostics());
    if (written.failure().isPresent()) {
      listener.note(
          "the scenario as written, with seed " + scenario.seed() + ", ran last and failed");
    }
    return Optional.of(written);
  }

  private List<FuzzFailure> shrink(CampaignResult search) {
    Optional<FailureGroupShrinker> shrinker =
        plan.shrinking()
            .filter(limits -> search.endedNormally())
            .map(limits -> new FailureGroupShrinker(listener, protocols, limits, plan.settings()));
    // The first failure is the headline, so a bug goes before the gate miss that was expected.
    List<FailureGroup> groups =
        search.groups().stream().sorted(Comparator.comparing(this::isExcused)).toList();
    List<FuzzFailure> failures =
        shrinker.isPresent()
            ? shrinker.get().shrink(groups)
            : groups.stream().map(group -> new FuzzFailure(group, Optional.empty())).toList();
    listener.failuresReady(
        search, failures, shrinker.map(FailureGroupShrinker::hangs).orElse(List.of()));
    return failures;
  }

  private Optional<NondeterministicSeed> finishCanary(Pending canary) {
    if (listener.isCancelled()) {
      listener.note(NOT_COMPARED);
      return Optional.empty();
    }
    try (ProgressMonitor.Task task = listener.startTask("checking determinism")) {
      Optional<NondeterministicSeed> found = canary.finish(new InterruptibleProgress(task));
      // The rebuild that has cancelled a watched campaign may be the cause of a difference.
      ParallelTasks.checkInterrupt();
      if (found.isPresent()) {
        listener.nondeterminism(found.get());
      } else if (scenario.system().hasExternalProcesses()) {
        // So few seeds of a program are sampled, at such a cost, that the report names them.
        listener.note(describeAgreement(canary.seeds()));
      }
      return found;
    } catch (IOException e) {
      // Ctrl-C ends the second JVM too.
      if (listener.isCancelled()) {
        listener.note(NOT_COMPARED);
      } else {
        canaryFailed = true;
        listener.canaryFailed(e);
      }
      return Optional.empty();
    }
  }

  private static String describeAgreement(List<Long> seeds) {
    return "determinism was checked: "
        + NumberFormats.plural(seeds.size(), "seed ", "seeds ")
        + seeds.stream().sorted().map(String::valueOf).collect(Collectors.joining(", "))
        + " ran the same in a second JVM";
  }

  private void closeCanary(Pending canary) {
    try {
      canary.close();
    } catch (IOException e) {
      listener.note(
          "the temporary files of the determinism check were not deleted: " + e.getMessage());
    }
  }

  private CampaignVerdict verdict(
      CampaignResult search,
      List<String> ofOwnSeed,
      RegressionCorpusRunner corpus,
      Optional<NondeterministicSeed> nondeterminism) {
    List<String> doubts = new ArrayList<>();
    nondeterminism.map(NondeterministicSeed::message).ifPresent(doubts::add);
    doubts.addAll(ofOwnSeed);
    doubts.addAll(corpus.doubts());
    if (swarm().drawsNoListedFault(scenario)) {
      doubts.add("no fault was drawn, because this system has none of the kinds in fuzz.faults");
    }
    if (canaryFailed) {
      doubts.add("determinism was not checked: the runs could not be compared with a second JVM");
    }
    CampaignVerdict verdict =
        StoredScenarios.isRegressionTest(scenario)
            ? CampaignVerdict.withoutCoverage(search, plan.maxUndecided())
            : CampaignVerdict.of(search, plan.maxUndecided());
    for (String doubt : doubts) {
      verdict = verdict.doubting(doubt);
    }
    return corpus.regressions().isEmpty() ? verdict : verdict.broken();
  }

  private boolean meetsExpectation(
      CampaignResult search, List<RegressionFailure> regressions, CampaignVerdict verdict) {
    return switch (scenario.expect()) {
      case Expectation.Pass pass -> verdict.verdict() == Verdict.PASS;
      case Expectation.Undecided undecided ->
          search.endedNormally() && verdict.verdict() == Verdict.UNDECIDED;
      case Expectation.Broken broken ->
          search.endedNormally()
              && search.groups().stream().anyMatch(group -> broken.metBy(group.smallest().result()))
              && search.groups().stream().allMatch(this::isExcused)
              && regressions.stream().allMatch(regression -> broken.covers(regression.check()));
    };
  }

  private boolean isExcused(FailureGroup group) {
    return Expectations.unexcused(scenario, group.smallest().result()).isEmpty();
  }
}
