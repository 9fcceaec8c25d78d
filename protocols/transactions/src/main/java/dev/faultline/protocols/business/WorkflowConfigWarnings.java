package dev.faultline.protocols.business;

import dev.faultline.random.Distribution;
import dev.faultline.random.RandomValues;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.Durations;
import dev.faultline.values.Share;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Warns about workflow settings that have no effect, steps that are slower than their timeout, and
 * an initial balance that the workload will exhaust.
 */
public final class WorkflowConfigWarnings {
  private static final String SAGA = "protocol: saga or saga-by-events";
  private static final String TAKING = "a step with the key take";

  private WorkflowConfigWarnings() {}

  public static List<InactiveSetting> inactiveInSaga(WorkflowDefinition business) {
    List<Step> steps = business.steps();
    Plan plan = new Plan(steps, business.services());
    Stream<InactiveSetting> limits =
        eachStep(
            business,
            "within",
            "a step before the pivot",
            step -> !plan.isPivot(step) && !plan.isBehindPivot(step));
    return Stream.of(
            inactiveAnywhere(business),
            limits,
            inactiveForLateEffects(business, plan),
            InactiveSetting.unless(takes(business), TAKING, "isolation", "T15"),
            InactiveSetting.unless(
                steps.stream().anyMatch(step -> step.undoFails().isPresent()),
                "a step with undoFails",
                "attempts"))
        .flatMap(each -> each)
        .toList();
  }

  private static Stream<InactiveSetting> inactiveForLateEffects(
      WorkflowDefinition business, Plan plan) {
    Predicate<Step> canBeGivenUp =
        step -> step.duration().isPresent() && (step.undo().isPresent() || plan.isPivot(step));
    return Stream.of(
            eachStep(
                business,
                "cancellable",
                "duration, and undo or pivot, in the same step",
                canBeGivenUp),
            eachStep(
                business,
                "statusQuery",
                "cancellable: false and duration in the same step",
                canBeGivenUp.and(step -> !step.isCancellable())),
            eachStep(
                business,
                "reconcileEvery",
                "idempotencyKey: false, or cancellable: false and duration without statusQuery",
                step ->
                    !step.hasIdempotencyKey()
                        || (canBeGivenUp.test(step) && step.mayBeUnmatched())))
        .flatMap(each -> each);
  }

  /** A service's own events do not reach it through the broker, so they are never redelivered. */
  public static List<InactiveSetting> inactiveInChoreography(WorkflowDefinition business) {
    Plan plan = new Plan(business.steps(), business.services());
    Stream<InactiveSetting> neverRepeated =
        eachStep(
            business,
            "idempotencyKey",
            "a step that waits for an event of another service",
            plan::waitsForAnotherService);
    return Stream.concat(inactiveInSaga(business).stream(), neverRepeated).toList();
  }

  /** An atomic commit protocol rolls back; it neither compensates nor has a pivot. */
  public static List<InactiveSetting> inactiveInTransaction(WorkflowDefinition business) {
    return inactiveOutsideSagas(business, "undo", "pivot", "undoFails");
  }

  public static List<InactiveSetting> inactiveAtOnce(WorkflowDefinition business) {
    return inactiveOutsideSagas(business, "after", "pivot", "undoFails");
  }

  private static List<InactiveSetting> inactiveOutsideSagas(
      WorkflowDefinition business, String... keys) {
    Stream<InactiveSetting> ofSagas =
        Stream.concat(
                Stream.of(keys),
                Stream.of("cancellable", "statusQuery", "reconcileEvery", "idempotencyKey"))
            .flatMap(key -> eachStep(business, key, SAGA, step -> false));
    return Stream.concat(inactiveAnywhere(business), ofSagas).toList();
  }

  private static Stream<InactiveSetting> inactiveAnywhere(WorkflowDefinition business) {
    return Stream.concat(
        InactiveSetting.unless(takes(business), TAKING, "initialBalance"),
        eachStep(business, "of", "the key take in the same step", step -> step.take().isPresent()));
  }

  private static boolean takes(WorkflowDefinition business) {
    return business.steps().stream().anyMatch(step -> step.take().isPresent());
  }

  private static Stream<InactiveSetting> eachStep(
      WorkflowDefinition business, String key, String needs, Predicate<Step> met) {
    List<Step> steps = business.steps();
    return IntStream.range(0, steps.size())
        .boxed()
        .flatMap(
            i -> InactiveSetting.unless(met.test(steps.get(i)), needs, "steps[" + i + "]." + key));
  }

  /** Warns of each step whose median duration reaches its timeout. */
  public static List<ConfigProblem> ofSlowSteps(
      Plan plan, Duration defaultTimeout, String defaultSetting) {
    List<ConfigProblem> misfits = new ArrayList<>();
    for (Step step : plan.steps()) {
      Duration limit = plan.limit(step, defaultTimeout);
      if (!plan.isBehindPivot(step)
          && step.duration().filter(times -> median(times).compareTo(limit) >= 0).isPresent()) {
        String setting =
            step.within().isPresent() && !plan.isPivot(step) ? "its within" : defaultSetting;
        String problem =
            "most orders time out, since '"
                + step.name()
                + "' times out after "
                + Durations.format(limit);
        String path = "steps[" + plan.steps().indexOf(step) + "].duration";
        misfits.add(new ConfigProblem(path, problem + "; raise " + setting, /* refused= */ false));
      }
    }
    return misfits;
  }

  /** Warns if the expected orders for the most popular key exceed the initial balance. */
  public static List<ConfigProblem> ofOpening(WorkflowDefinition business, RunSettings run) {
    if (run.workload().isEmpty() || !run.operations().isEmpty()) {
      return List.of();
    }
    WorkloadSettings load = run.workload().get();
    double completed =
        operations(load, business, run) * load.mix().getOrDefault("order", Share.NONE).value();
    for (Step step : business.steps()) {
      completed *= 1 - step.refuses().map(Share::value).orElse(0.0);
    }
    double perKey = ordersOfHottestKey(completed, load.keys());
    return business.steps().stream()
        .filter(step -> step.take().isPresent())
        .max(Comparator.comparingLong(step -> step.take().orElseThrow().count()))
        .flatMap(step -> shortage(step, perKey, business.initialBalance()))
        .stream()
        .toList();
  }

  private static Optional<ConfigProblem> shortage(Step step, double orders, long initialBalance) {
    Amount take = step.take().orElseThrow();
    long needed = Math.round(orders * (double) take.count());
    String owner = step.of().orElse(Owner.ITEM).name().toLowerCase(Locale.ROOT);
    return needed <= initialBalance
        ? Optional.empty()
        : Optional.of(
            new ConfigProblem(
                "initialBalance",
                "the default initial balance of "
                    + initialBalance
                    + " runs out, and '"
                    + step.name()
                    + "' refuses orders from then on: this load takes about "
                    + needed
                    + " "
                    + take.what()
                    + " of one "
                    + owner
                    + "; set initialBalance, or use more keys",
                /* refused= */ false));
  }

  private static double operations(
      WorkloadSettings load, WorkflowDefinition business, RunSettings run) {
    double nanos = (double) run.duration().toNanos();
    if (load.rate().isPresent()) {
      return nanos / load.rate().get().meanNanos();
    }
    return switch (load.arrivals().orElse(null)) {
      case Arrivals.Times times ->
          (double) times.times().stream().filter(at -> at.compareTo(run.duration()) < 0).count();
      case Arrivals.Curve curve -> arrivals(curve.points(), run.duration());
      case null, default ->
          load.closedLoops() * nanos / (double) Math.max(1, cycle(load, business, run).toNanos());
    };
  }

  /** Integrates a rate curve, which is constant before its first point and after its last. */
  private static double arrivals(List<Arrivals.Point> points, Duration duration) {
    double end = (double) duration.toNanos() / 1e9;
    double time = 0;
    double rate = points.getFirst().perSecond();
    double sum = 0;
    for (Arrivals.Point point : points) {
      double at = (double) point.at().toNanos() / 1e9;
      double until = Math.min(at, end);
      double then =
          at > end
              ? rate + (point.perSecond() - rate) * (end - time) / (at - time)
              : point.perSecond();
      sum += (until - time) * (rate + then) / 2;
      time = until;
      rate = then;
    }
    return sum + (end - time) * rate;
  }

  /** Estimates the time between two orders of a closed-loop client, erring on the long side. */
  private static Duration cycle(
      WorkloadSettings load, WorkflowDefinition business, RunSettings run) {
    // In a choreographed saga, a step takes two hops through the broker, each with a sync.
    Duration hop =
        median(run.network().link().latency())
            .plus(run.network().geography().farthest())
            .plus(median(run.disk().sync()));
    return business.steps().stream()
        .flatMap(step -> step.duration().stream())
        .map(WorkflowConfigWarnings::median)
        .reduce(hop.multipliedBy(2L * (business.steps().size() + 1)), Duration::plus)
        .plus(load.think().map(WorkflowConfigWarnings::median).orElse(Duration.ZERO));
  }

  private static Duration median(Distribution times) {
    return Duration.ofNanos(times.sample(RandomValues.atQuantile(0.5)));
  }

  private static double ordersOfHottestKey(double orders, WorkloadSettings.Keys keys) {
    return switch (keys.distribution()) {
      case UNIFORM -> orders / keys.count();
      // The harmonic number, by its asymptotic expansion.
      case ZIPF -> orders / (StrictMath.log(keys.count()) + 0.5772 + 0.5 / keys.count());
      case HOT -> orders / Math.min(2, keys.count());
      case SEQUENTIAL -> Math.min(1, orders);
    };
  }
}
