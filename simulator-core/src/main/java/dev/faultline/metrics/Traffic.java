package dev.faultline.metrics;

import dev.faultline.check.Ending;
import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.Disruptions;
import dev.faultline.history.Latencies;
import dev.faultline.history.Operation;
import dev.faultline.history.OperationClass;
import dev.faultline.history.OperationStats;
import dev.faultline.history.Readings;
import dev.faultline.history.Slots;
import dev.faultline.history.Tally;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.apiguardian.api.API;

/**
 * What clients saw in the fault phase, whether a history was kept or operations were counted.
 * Latency and availability as a whole leave the warm-up out; counts and values over time do not.
 */
@API(status = API.Status.STABLE)
public sealed interface Traffic permits KeptTraffic, CountedTraffic {
  /**
   * @param until the end of the fault phase, as far as the run came; virtual nanoseconds
   * @param planned how long it would have been
   */
  static Traffic of(List<Operation> history, Readings readings, long until, long planned) {
    return readings
        .tally()
        .<Traffic>map(tally -> new CountedTraffic(tally, readings))
        .orElseGet(() -> new KeptTraffic(history, readings, until, planned));
  }

  /** That of a run that is being judged. */
  static Traffic of(Ending ending) {
    return of(ending.history(), ending.readings(), ending.duration(), ending.duration());
  }

  /** What the run counted; the same with a history as without. */
  Tally.Breakdown breakdown();

  /** How many operations are in each class; together, all that fell due. */
  default ClassCounts classes() {
    return breakdown().classes();
  }

  /** The classes and latencies of those that were due after the warm-up. */
  default OperationStats measured() {
    return breakdown().measured();
  }

  /** When operations were not served. */
  default Disruptions disruptions() {
    return breakdown().disruptions();
  }

  /** The business outcomes of what was due in each of the windows of {@link #availability}. */
  List<Map<BusinessOutcome, Long>> businessPerWindow();

  /** How many {@linkplain Operation#isClientBusy waited behind successes} until their timeout. */
  default long clientBusy() {
    return breakdown().clientBusy();
  }

  /** How the operations ended. */
  default Tally.Outcomes outcomes() {
    return breakdown().outcomes();
  }

  /** Did any of them get a result? */
  default boolean anySucceeded() {
    return breakdown().anyAnswered();
  }

  /** How they ended over time, finely. */
  Slots slots();

  /** How many of those due after the warm-up never started. */
  default long neverStarted() {
    return measured().counts().of(OperationClass.NEVER_STARTED);
  }

  /** How often each {@link dev.faultline.history.Counted} result came. */
  default SortedMap<String, Long> answers() {
    return breakdown().answers();
  }

  /** How long those took that succeeded, from when they were due. */
  default Latencies latencies() {
    Latencies copy = Latencies.fine();
    copy.addAll(measured().latencies());
    return copy;
  }

  /** The usual quantiles of that; empty when none succeeded. */
  default Optional<Latency> latency() {
    return Latency.of(latencies());
  }

  /** The mean of that, nanoseconds; empty when none succeeded. */
  default Optional<Long> meanLatency() {
    return Optional.of(latencies()).filter(all -> all.count() > 0).map(Latencies::mean);
  }

  /** How many succeeded, with the outages. */
  Availability availability();

  /** How many succeeded of each kind of operation that was due. */
  SortedMap<String, Tally.Served> byKind();

  /** The latency in each of the windows of {@link #availability}; empty where none succeeded. */
  List<Optional<Latency>> latencyPerWindow();
}
