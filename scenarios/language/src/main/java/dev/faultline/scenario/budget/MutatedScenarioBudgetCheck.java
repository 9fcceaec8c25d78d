package dev.faultline.scenario.budget;

import dev.faultline.fault.Effect;
import dev.faultline.scenario.PreparedRun;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Applies the fault budget to the variants of a scenario, so that a bug stays a bug in them. */
public final class MutatedScenarioBudgetCheck {
  private MutatedScenarioBudgetCheck() {}

  /** Returns a test for mutations, which accepts all if the original has an excess. */
  public static Predicate<Scenario> forMutations(Scenario original, Protocols protocols) {
    return withinBudget(original, protocols).orElse(variant -> true);
  }

  /**
   * Returns a test for shrinking candidates. If the original has an excess, they keep its settings
   * and make no kind of fault last longer, because a failure with other timeouts or larger faults
   * would say nothing about the user's system.
   */
  public static Predicate<Scenario> forShrinking(Scenario original, Protocols protocols) {
    return withinBudget(original, protocols)
        .orElseGet(() -> withoutLargerExcess(original, protocols));
  }

  /**
   * Returns empty if the original has an {@linkplain FaultBudgetCheck#excess excess}. One that only
   * stops too many servers must keep the rest of the budget.
   */
  private static Optional<Predicate<Scenario>> withinBudget(
      Scenario original, Protocols protocols) {
    if (FaultBudgetCheck.permits(original, protocols)) {
      return Optional.of(variant -> FaultBudgetCheck.permits(variant, protocols));
    }
    Predicate<Scenario> hasNoExcess =
        scenario -> FaultBudgetCheck.excess(scenario, protocols).isEmpty();
    return hasNoExcess.test(original) ? Optional.of(hasNoExcess) : Optional.empty();
  }

  private static Predicate<Scenario> withoutLargerExcess(Scenario original, Protocols protocols) {
    List<FaultWindow> written = windowsWithDuration(original, protocols);
    Map<String, Long> longest =
        written.stream()
            .collect(
                Collectors.toMap(
                    window -> window.effect().kind().word(),
                    MutatedScenarioBudgetCheck::size,
                    Math::max));
    // Shrinking may replace a fault with one of a simpler kind.
    long ofNewKinds =
        written.stream()
            .filter(MutatedScenarioBudgetCheck::actsThroughout)
            .mapToLong(MutatedScenarioBudgetCheck::size)
            .max()
            .orElse(0);
    return variant ->
        variant.system().config().equals(original.system().config())
            && windowsWithDuration(variant, protocols).stream()
                .allMatch(window ->
                    size(window)
                        <= longest.getOrDefault(window.effect().kind().word(), ofNewKinds));
  }

  /** Leaves out faults on a single message, whose size is not their duration. */
  private static List<FaultWindow> windowsWithDuration(Scenario scenario, Protocols protocols) {
    PreparedRun run = scenario.prepareWithoutChecks(protocols);
    return FaultWindow.of(run.settings(), Budgets.of(run.deployment())).stream()
        .filter(window -> !(window.effect() instanceof Effect.MessageFault one && one.count() == 1))
        .toList();
  }

  /** Returns the nanoseconds of one injection, which ends with the fault phase at the latest. */
  private static long size(FaultWindow window) {
    return actsThroughout(window)
        ? Math.min(window.duration(), window.to() - window.from())
        : window.duration();
  }

  /** Other faults, such as a clock jump, are over long before their window ends. */
  private static boolean actsThroughout(FaultWindow window) {
    return window.effect().isLasting() && !(window.effect() instanceof Effect.Order);
  }
}
