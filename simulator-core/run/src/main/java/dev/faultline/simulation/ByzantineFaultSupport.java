package dev.faultline.simulation;

import dev.faultline.fault.Forgery;
import dev.faultline.fault.Lie;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/** What a system declares through {@link ByzantineFaults}, with the forgeries for one run. */
public record ByzantineFaultSupport(int tolerated, SequencedMap<String, Forgery<?>> forgeries) {
  /** Returns the declaration of a system; empty if it does not support traitors. */
  public static Optional<ByzantineFaultSupport> of(Deployment<?> deployment) {
    if (deployment.capability(ByzantineFaults.class).isEmpty()) {
      return Optional.empty();
    }
    int tolerated =
        GuardedDeployment.call(
            deployment,
            ByzantineFaults.class,
            "toleratedTraitors",
            system -> system.toleratedTraitors(),
            0);
    SequencedMap<String, Forgery<?>> forgeries =
        GuardedDeployment.call(
            deployment,
            ByzantineFaults.class,
            "forgeries",
            ByzantineFaultSupport::checkedForgeries,
            new LinkedHashMap<>());
    return Optional.of(new ByzantineFaultSupport(tolerated, forgeries));
  }

  private static SequencedMap<String, Forgery<?>> checkedForgeries(ByzantineFaults<?> system) {
    SequencedMap<String, Forgery<?>> forgeries = new LinkedHashMap<>(system.forgeries());
    if (forgeries.containsKey(Lie.NOTHING) || forgeries.containsKey(Lie.ORIGINAL)) {
      throw new IllegalArgumentException(
          "a forgery of ByzantineFaults must not be named 'nothing' or 'original', which are reserved");
    }
    return forgeries;
  }

  /** Returns how many traitors a system tolerates; 0 if it does not support them. */
  public static int toleratedBy(Deployment<?> deployment) {
    return of(deployment).map(ByzantineFaultSupport::tolerated).orElse(0);
  }

  /** Returns the valid values of {@link Lie#send}; the first is the default. */
  public List<String> lieNames() {
    return Stream.concat(forgeries.keySet().stream(), Stream.of(Lie.NOTHING, Lie.ORIGINAL))
        .toList();
  }
}
