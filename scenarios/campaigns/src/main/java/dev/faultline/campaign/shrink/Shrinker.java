package dev.faultline.campaign.shrink;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.execution.Progress;
import dev.faultline.execution.Vigil;
import dev.faultline.scenario.Found;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioWriter;
import dev.faultline.scenario.budget.Tolerance;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Retention;
import dev.faultline.values.Hash;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Makes a failing scenario small: its run is written down as explicit faults and operations, and
 * then parts of it are left out, shortened and simplified as long as the same check breaks.
 *
 * <p>What comes out depends on the scenario and the number of runs alone, unless the time runs out.
 */
public final class Shrinker {
  /** A scenario of so few points has one or two lines that matter, and a short run. */
  private static final long ENOUGH = 400;

  /** Where runs are long, other ways of making them short are tried before single items. */
  private static final int FEW_PIECES = 32;

  private static final long SEEDS = 60;

  /** One that is still so large when nothing smaller is near deserves another search. */
  private static final long LARGE = 900;

  private static final int SEARCHES = 3;

  /** Searches and further tries make guesses of their own: no search makes so many. */
  private static final long GUESSES = 1_000_000;

  private final Protocols protocols;
  private final String version;
  private final Effort effort;
  private final Vigil vigil;
  private final BooleanSupplier interruption;

  /**
   * @param version the program that shrinks, for the mark in the scenario
   */
  public Shrinker(Protocols protocols, String version, Effort effort) {
    this(protocols, version, effort, Vigil.NONE, () -> false);
  }

  private Shrinker(
      Protocols protocols,
      String version,
      Effort effort,
      Vigil vigil,
      BooleanSupplier interruption) {
    this.protocols = protocols;
    this.version = version;
    this.effort = effort;
    this.vigil = vigil;
    this.interruption = interruption;
  }

  /** The same, telling somebody of each run. */
  public Shrinker watchedBy(Vigil other) {
    return new Shrinker(protocols, version, effort, other, interruption);
  }

  /** The same with another effort. */
  public Shrinker with(Effort other) {
    return new Shrinker(protocols, version, other, vigil, interruption);
  }

  /**
   * The same, asking before each run whether somebody wants what there is by now. That is given
   * soon after.
   */
  public Shrinker until(BooleanSupplier other) {
    return new Shrinker(protocols, version, effort, vigil, other);
  }

  /**
   * Makes a scenario small.
   *
   * @return empty when the scenario breaks no check
   */
  public Optional<Minimal> shrink(Scenario scenario) {
    return shrink(scenario, Progress.NONE);
  }

  /**
   * Makes a scenario small. One that was small already, and no longer fails, is looked for under
   * other seeds and at other times first.
   *
   * @return empty when the scenario breaks no check
   */
  public Optional<Minimal> shrink(Scenario scenario, Progress progress) {
    boolean underLoad = UnderLoad.isSo(scenario, protocols);
    Sample sample = run(underLoad ? UnderLoad.counting(scenario) : withHistory(scenario));
    Optional<Failure> failure = Failure.of(sample.result());
    long guess = firstGuess(scenario);
    if (failure.isPresent()) {
      Lab lab = lab(failure.get(), scenario, progress);
      return Optional.of(shrink(sample, failure.get(), lab, guess));
    }
    return scenario
        .found()
        .flatMap(found -> {
          Failure known = Failure.of(found.check(), scenario.prepare(protocols));
          Lab lab = lab(known, scenario, progress);
          Optional<Sample> failing =
              underLoad
                  ? otherwise(sample.scenario()).stream()
                      .flatMap(other -> lab.attempt(other).stream())
                      .findFirst()
                  : redraw(scenario).again(sample, lab);
          return failing.map(again -> shrink(again, known, lab, guess));
        });
  }

  private static Scenario withHistory(Scenario scenario) {
    return scenario.retention() == Retention.FULL ? scenario : scenario.keeping(Retention.FULL);
  }

  /** What a search found is searched on with guesses that it did not make. */
  private long firstGuess(Scenario scenario) {
    if (scenario.found().isEmpty()) {
      return 0;
    }
    // Without the semantics, so that a failure of the first release shrinks as it did there.
    String text = new ScenarioWriter(protocols).printWithFormerKeys(scenario);
    return Hash.of(text.replaceFirst("(?m)^semantics: .*\\n", ""));
  }

  /**
   * Goes on where a search was cut short, with guesses that it did not make.
   *
   * @return one that takes no more steps
   */
  public Minimal further(Minimal cut, Progress progress) {
    Sample sample = new Sample(cut.scenario(), cut.result());
    Failure failure = Failure.of(cut.result()).orElseThrow();
    Lab lab = lab(failure, cut.scenario(), progress);
    return cut.followedBy(shrink(sample, failure, lab, GUESSES + cut.runs()));
  }

  private Sample run(Scenario scenario) {
    return new Sample(scenario, new SeedRunner(protocols).watchedBy(vigil).run(scenario).result());
  }

  private Lab lab(Failure failure, Scenario scenario, Progress progress) {
    return new Lab(protocols, failure, permitted(scenario), effort, progress, vigil, interruption);
  }

  private Redraw redraw(Scenario scenario) {
    Scenario defaults = new ScenarioWriter(protocols).defaults(scenario);
    return new Redraw(new Settings(defaults), new Cost(defaults), 0);
  }

  private Minimal shrink(Sample failing, Failure failure, Lab lab, long guess) {
    ScenarioWriter writer = new ScenarioWriter(protocols);
    Finishing finishing = new Finishing(failing.scenario(), writer);
    Optional<Sample> first =
        UnderLoad.isSo(failing.scenario(), protocols)
            ? Optional.of(new UnderLoad(failure, lab).reduce(failing))
            : Recorded.start(failing, failure, lab);
    if (first.isPresent() && UnderLoad.isSo(first.get().scenario(), protocols)) {
      return withGenerator(
          failing, new Sample(finishing.named(first.get().scenario()), first.get().result()), lab);
    }
    Sample smallest =
        first
            .map(start -> search(start, writer.defaults(start.scenario()), lab, guess))
            .orElse(failing);
    Minimal.End searched = end(lab);
    lab.finish();
    return minimal(failing, finishing.shrink(smallest, lab), searched, lab);
  }

  /** Who goes beyond what the protocol tolerates may go on to do so. */
  private Predicate<Scenario> permitted(Scenario failing) {
    return Tolerance.permits(failing, protocols)
        ? scenario -> Tolerance.permits(scenario, protocols)
        : scenario -> true;
  }

  /**
   * Searches from the same start again while the result is large: a small step from there leads
   * nowhere, and other guesses go other ways.
   */
  private static Sample search(Sample start, Scenario defaults, Lab lab, long guess) {
    Cost cost = new Cost(defaults);
    Sample smallest = passes(defaults, lab.protocols(), cost, guess).shrink(start, lab);
    for (int i = 1; i < SEARCHES && cost.of(smallest) > LARGE && !lab.isSpent(); i++) {
      Sample other =
          passes(defaults, lab.protocols(), cost, guess + i * GUESSES).shrink(start, lab);
      smallest = cost.of(other) < cost.of(smallest) ? other : smallest;
    }
    return smallest;
  }

  /**
   * A quick look for an easy way to the bug comes first, a patient one last: it costs much, and
   * more so while runs are long.
   */
  private static Pass passes(Scenario defaults, Protocols protocols, Cost cost, long guess) {
    Settings settings = new Settings(defaults);
    Pass fewer = fewer(Integer.MAX_VALUE);
    Pass plainer = new Choosing(settings::simpler, cost);
    Pass narrower = new Descent(scenario -> Servers.fewerInOtherTiers(scenario, protocols));
    Pass rough =
        Sequence.of(
            fewer(FEW_PIECES),
            new Choosing(Times::shorter, cost),
            plainer,
            new Redraw(settings, cost, guess));
    Pass structure =
        Sequence.of(
            rough,
            fewer,
            new ExplicitMessages(defaults, Sequence.of(fewer, plainer), cost),
            new Choosing(Weaker::neighbours, cost),
            new Choosing(Servers::withoutIdle, cost),
            narrower,
            new Choosing(scenario -> Operations.simpler(scenario, protocols), cost),
            new Choosing(Times::briefer, cost),
            new Choosing(Times::sooner, cost),
            new Choosing(Times::later, cost));
    Pass patient =
        Sequence.of(
            structure,
            new Choosing(Times::rounder, cost),
            new Choosing(Shrinker::otherwise, cost),
            Afresh.patient(settings, cost, ENOUGH, guess));
    Pass brief = Afresh.brief(settings, cost, guess);
    return (sample, lab) -> patient.shrink(brief.shrink(narrower.shrink(sample, lab), lab), lab);
  }

  /** Without faults and operations that do not matter. */
  private static Pass fewer(int pieces) {
    return Sequence.of(
        new Removal<>(Parts::actions, Parts::withActions, pieces),
        new Removal<>(Scenario::operations, Parts::withOperations, pieces));
  }

  /** The same under other seeds, some of which need fewer events. */
  private static List<Scenario> otherwise(Scenario scenario) {
    return LongStream.rangeClosed(1, SEEDS).mapToObj(scenario::withSeed).toList();
  }

  /**
   * @param searched why the search for smaller ones ended; what ended the search for deliveries
   *     that are not needed counts when that came to its own end
   */
  private Minimal minimal(Sample failing, Sample smallest, Minimal.End searched, Lab lab) {
    Told told = Told.of(smallest, lab);
    Minimal.End end = searched == Minimal.End.SMALLEST ? end(lab) : searched;
    Told best = told.underBestSeed(lab);
    List<String> witness = new Witnesses(best.sample(), lab).words();
    Found found = new Found(best.sample().violation().check(), version, witness);
    Scenario marked = best.sample().scenario().edited(draft -> draft.found = Optional.of(found));
    Sample finished = new Sample(marked, lab.run(marked, Options.DEFAULT));
    return new Minimal(
        Size.of(failing, protocols),
        Size.of(finished, protocols),
        finished.scenario(),
        finished.result(),
        best.steps(),
        lab.runs(),
        end);
  }

  /**
   * Its steps are too many to trace. With a long list of times it is a recording, which may be
   * longer.
   */
  private Minimal withGenerator(Sample failing, Sample smallest, Lab lab) {
    Found found =
        new Found(
            smallest.violation().check(), version, List.of(Witnesses.last(smallest.violation())));
    Scenario marked = smallest.scenario().edited(draft -> draft.found = Optional.of(found));
    return new Minimal(
        Size.of(failing, protocols),
        Size.of(smallest, protocols),
        new ScenarioWriter(protocols).fitsInFile(marked)
            ? marked
            : marked.recording(smallest.result(), version),
        smallest.result(),
        List.of(),
        lab.runs(),
        end(lab));
  }

  private static Minimal.End end(Lab lab) {
    if (lab.isOutOfTime()) {
      return Minimal.End.OUT_OF_TIME;
    }
    return lab.isSpent() ? Minimal.End.OUT_OF_RUNS : Minimal.End.SMALLEST;
  }
}
