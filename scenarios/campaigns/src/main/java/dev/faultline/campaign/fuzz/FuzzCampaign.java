package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.Campaign;
import dev.faultline.campaign.CampaignEnd;
import dev.faultline.campaign.CampaignResult;
import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.CampaignVerdict;
import dev.faultline.campaign.ProgressMonitor;
import dev.faultline.campaign.SampledRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.campaign.search.SeedBypassStrategy;
import dev.faultline.campaign.search.Strategy;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.campaign.swarm.UnmodifiedSeedSelector;
import dev.faultline.check.Verdict;
import dev.faultline.execution.ScenarioWarnings;
import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.Vocabulary;
import dev.faultline.scenario.budget.Tolerance;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Runs a fuzz campaign over one scenario: the regression corpus, the search over seeds, shrinking,
 * the determinism canary, and the verdict. It prints nothing and stores no results.
 */
public final class FuzzCampaign {
  private static final String NOT_COMPARED =
      "the runs were not compared with a second JVM: interrupted";

  private final FuzzPlan plan;
  private final FuzzListener listener;
  private final Scenario scenario;
  private final Protocols protocols;
  private final SeedRunner runner;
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
    return new FuzzCampaign(plan, listener).runPhases();
  }

  private FuzzResult runPhases() {
    long began = System.nanoTime();
    RegressionCorpusRun corpus = new RegressionCorpusRun(listener, runner);
    corpus.run(plan.corpus(), plan.settings());
    CampaignResult search = search(began);
    List<FuzzFailure> failures = shrink(search);
    Optional<NondeterministicSeed> nondeterminism =
        search.endedNormally() ? runCanary(search.sample()) : Optional.empty();
    CampaignVerdict verdict = verdict(search, corpus, nondeterminism);
    boolean worked =
        nondeterminism.isEmpty()
            && !canaryFailed
            && !search.hasInternalError()
            && !(search.end() instanceof CampaignEnd.CannotWrite);
    boolean asExpected = worked && meetsExpectation(search, corpus.regressions(), verdict);
    return new FuzzResult(
        search, failures, corpus.regressions(), nondeterminism, verdict, asExpected);
  }

  private CampaignResult search(long began) {
    Swarm usual = new Swarm(protocols);
    usual.neverDrawn(scenario).forEach(listener::note);
    Strategy strategy = strategy(plan.beyondBudget() ? usual.beyondBudget() : usual);
    List<String> facts = Vocabulary.of(scenario.prepare(protocols).deployment()).facts();
    CampaignSettings left = plan.settings().since(began);
    listener.searchStarted(left);
    try {
      return Campaign.run(left, strategy, facts, runner, listener);
    } finally {
      listener.searchEnded();
    }
  }

  private Strategy strategy(Swarm swarm) {
    boolean within = !plan.beyondBudget() && isWithinBudget(swarm);
    warnOfKeptSections(swarm);
    LongFunction<Scenario> scenarios = seed -> swarm.scenario(scenario, seed);
    return new SeedBypassStrategy(
        plan.strategy()
            .over(scenarios, changed -> !within || Tolerance.permits(changed, protocols)),
        seed -> UnmodifiedSeedSelector.includes(scenario, seed),
        scenarios);
  }

  /**
   * Returns whether the sections that the scenario keeps fixed are within the protocol's fault
   * budget, and warns if not. Checking one seed is enough: all seeds share those sections, and
   * randomly drawn faults are always within the budget.
   */
  private boolean isWithinBudget(Swarm swarm) {
    boolean within =
        Tolerance.permits(swarm.draw(scenario, plan.settings().seeds().first()), protocols);
    if (!within) {
      listener.warning(
          "the sections that "
              + scenario.name()
              + " keeps exceed what "
              + scenario.system().protocol()
              + " tolerates; a violation may not be a bug");
    }
    return within;
  }

  /** Reports the warnings of {@code run} for the sections of the scenario that seeds keep. */
  private void warnOfKeptSections(Swarm swarm) {
    if (UnmodifiedSeedSelector.applies(scenario)) {
      warnAsRun(
          swarm.scenario(scenario, UnmodifiedSeedSelector.next(plan.settings().seeds().first())));
    } else if (scenario.fuzz().filter(fuzz -> !fuzz.keep().isEmpty()).isPresent()) {
      warnAsRun(scenario);
    }
  }

  private void warnAsRun(Scenario own) {
    // Other seeds draw the modes in which an inactive setting or flaw takes effect.
    ScenarioWarnings.of(
            own.edited(draft -> draft.system = own.system().withConfig(own.system().config())),
            protocols)
        .forEach(listener::warning);
  }

  private List<FuzzFailure> shrink(CampaignResult search) {
    Optional<FailureGroupShrinker> shrinker =
        plan.shrinking()
            .filter(limits -> search.endedNormally())
            .map(limits -> new FailureGroupShrinker(listener, protocols, limits, plan.settings()));
    List<FuzzFailure> failures =
        shrinker.isPresent()
            ? shrinker.get().shrink(search.groups())
            : search.groups().stream()
                .map(group -> new FuzzFailure(group, Optional.empty()))
                .toList();
    listener.failuresReady(
        search, failures, shrinker.map(FailureGroupShrinker::hangs).orElse(List.of()));
    return failures;
  }

  private Optional<NondeterministicSeed> runCanary(List<SampledRun> sample) {
    Optional<CampaignDeterminismChecker> canary = plan.canary();
    if (canary.isEmpty()) {
      return Optional.empty();
    }
    if (listener.isCancelled()) {
      listener.note(NOT_COMPARED);
      return Optional.empty();
    }
    try (ProgressMonitor.Task task = listener.startTask("comparing")) {
      Optional<NondeterministicSeed> found = canary.get().check(sample, task);
      if (found.isPresent()) {
        listener.nondeterminism(found.get());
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

  private CampaignVerdict verdict(
      CampaignResult search,
      RegressionCorpusRun corpus,
      Optional<NondeterministicSeed> nondeterminism) {
    List<String> doubts = new ArrayList<>();
    nondeterminism.map(NondeterministicSeed::message).ifPresent(doubts::add);
    doubts.addAll(corpus.doubts());
    if (canaryFailed) {
      doubts.add("the runs could not be compared with a second JVM");
    }
    CampaignVerdict verdict = CampaignVerdict.of(search, plan.maxUndecided());
    for (String doubt : doubts) {
      verdict = verdict.doubting(doubt);
    }
    return corpus.regressions().isEmpty() ? verdict : verdict.broken();
  }

  private boolean meetsExpectation(
      CampaignResult search, List<RegressionFailure> regressions, CampaignVerdict verdict) {
    return switch (scenario.expect()) {
      case Expectation.Pass pass -> verdict.verdict() == Verdict.PASS;
      case Expectation.Undecided undecided -> verdict.verdict() == Verdict.UNDECIDED;
      case Expectation.Broken broken ->
          search.endedNormally()
              && search.groups().stream().anyMatch(group -> broken.metBy(group.smallest().result()))
              && regressions.stream().allMatch(regression -> broken.covers(regression.check()));
    };
  }
}
