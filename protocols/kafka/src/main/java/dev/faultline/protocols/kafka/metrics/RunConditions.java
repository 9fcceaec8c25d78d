package dev.faultline.protocols.kafka.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.fault.Effect;
import dev.faultline.fault.LinkEnd;
import dev.faultline.network.NetworkSettings;
import dev.faultline.network.RoundTrips;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.random.RandomValues;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** What collectors need to know of a run's network, load and faults, and no node can report. */
public final class RunConditions {
  /** The default network, without faults. */
  public static final RunConditions CALM =
      new RunConditions(
          new RoundTrips(NetworkSettings.CALM),
          List.of(),
          List.of(),
          Optional.empty(),
          false,
          false,
          LoadPeak.NEVER);

  private static final long MEDIAN_BITS = RandomValues.atQuantile(0.5);

  private final RoundTrips roundTrips;
  private final List<Effect.Noise> degradations;
  private final List<Diagnostic> knownDifferences;
  private final Optional<Diagnostic> unevenKeys;
  private final boolean mayLosePower;
  private final boolean onlyStopsGracefully;
  private final long loadPeakEnd;

  private RunConditions(
      RoundTrips roundTrips,
      List<Effect.Noise> degradations,
      List<Diagnostic> knownDifferences,
      Optional<Diagnostic> unevenKeys,
      boolean mayLosePower,
      boolean onlyStopsGracefully,
      long loadPeakEnd) {
    this.roundTrips = roundTrips;
    this.degradations = degradations;
    this.knownDifferences = knownDifferences;
    this.unevenKeys = unevenKeys;
    this.mayLosePower = mayLosePower;
    this.onlyStopsGracefully = onlyStopsGracefully;
    this.loadPeakEnd = loadPeakEnd;
  }

  public static RunConditions of(ResolvedClusterConfig plan, RunSettings run) {
    ScenarioDifferences differences = new ScenarioDifferences(plan, run);
    PlannedFaults faults = PlannedFaults.of(run);
    List<Effect> downs = faults.effects().filter(Effect::keepsDown).toList();
    return new RunConditions(
        new RoundTrips(run.network(), run.placement()),
        faults.network().toList(),
        differences.ofFaults(),
        differences.unevenKeys(),
        downs.stream().anyMatch(Effect.Crash.class::isInstance),
        !downs.isEmpty() && downs.stream().allMatch(Effect.Stop.class::isInstance),
        LoadPeak.end(run));
  }

  /** Returns the differences from Kafka that follow from the scenario alone. */
  public List<Diagnostic> knownDifferences() {
    return knownDifferences;
  }

  /** Returns the note on keys that load the partitions unevenly. */
  Optional<Diagnostic> unevenKeys() {
    return unevenKeys;
  }

  boolean mayLosePower() {
    return mayLosePower;
  }

  /** Returns whether faults take nodes down, and all of them ask for an orderly shutdown. */
  boolean onlyStopsGracefully() {
    return onlyStopsGracefully;
  }

  /** Returns when the first peak of load is over, or {@link LoadPeak#NEVER}. */
  long loadPeakEnd() {
    return loadPeakEnd;
  }

  /** Returns the round trip between two nodes while faults add the most latency to it. */
  long longestRoundTripNanos(NodeId client, NodeId server) {
    return roundTrips.until(1, List.of(client), List.of(server)).getFirst().toNanos()
        + faultLatencyNanos(client, server)
        + faultLatencyNanos(server, client);
  }

  private long faultLatencyNanos(NodeId from, NodeId to) {
    return degradations.stream()
        .filter(each -> includes(each.from(), from) && includes(each.to(), to))
        .flatMap(each -> each.latency().stream())
        .mapToLong(latency -> latency.sampler().sample(MEDIAN_BITS))
        .max()
        .orElse(0);
  }

  private static boolean includes(LinkEnd end, NodeId node) {
    return end.isAny() || end.listed().contains(node);
  }
}
