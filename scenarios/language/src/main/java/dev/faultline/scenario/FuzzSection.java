package dev.faultline.scenario;

import dev.faultline.values.About;
import dev.faultline.values.Drift;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The {@code fuzz} section: the values that swarm testing may draw for each seed. An omitted key is
 * drawn from the protocol's default range.
 */
public record FuzzSection(
    @About("The number of servers.") Optional<ValueRange<Integer>> nodes,
    @About("The length of the fault phase, in virtual time.")
        Optional<ValueRange<Duration>> duration,
    @About("Settings of the protocol, each with its possible values.")
        Optional<SortedMap<String, ValueRange<?>>> config,
    @About("The time that a server needs to process one message.")
        Optional<ValueRange<Duration>> serviceTime,
    @About("The median one-way message latency; the shape of the distribution is randomized too.")
        Optional<ValueRange<Duration>> latency,
    @About("Share of messages lost.") Optional<ValueRange<Share>> loss,
    @About("Share of messages delivered twice.") Optional<ValueRange<Share>> duplicate,
    @About(
            "Share of messages corrupted in transit; the network drops them, except that the protocol link checks its own frames.")
        Optional<ValueRange<Share>> corrupt,
    @About("Whether there is also burst loss.") Optional<ValueRange<Boolean>> burst,
    @About("Whether links preserve order and drop in-flight messages when either end crashes.")
        Optional<ValueRange<Boolean>> fifo,
    @About("The number of links with their own settings.") Optional<ValueRange<Integer>> links,
    @About("The median disk sync latency; the shape of the distribution is randomized too.")
        Optional<ValueRange<Duration>> sync,
    @About("Share of unsynced writes that a crash corrupts.") Optional<ValueRange<Share>> damage,
    @About("Whether a crash may keep a later unsynced record but lose an earlier one.")
        Optional<ValueRange<Boolean>> holes,
    @About("The maximum clock drift, in either direction.") Optional<ValueRange<Drift>> drift,
    @About("The maximum initial offset of a wall clock, in either direction.")
        Optional<ValueRange<Duration>> offset,
    @About("The number of clients.") Optional<ValueRange<Integer>> clients,
    @About("The total rate of operations across all clients.") Optional<ValueRange<Rate>> rate,
    @About("The number of keys that operations use.") Optional<ValueRange<Integer>> keys,
    @About("The share of each kind of operation; the shares sum to 100%.")
        Optional<ValueRange<SortedMap<String, Share>>> mix,
    @About("The time after which a client abandons an operation, whose outcome is then unknown.")
        Optional<ValueRange<Duration>> timeout,
    @About("The kinds of fault that may be injected: any, or a list of kinds.")
        Optional<List<String>> faults,
    @About("The sections of the scenario that are not randomized.") List<Kept> keep) {
  public FuzzSection {
    faults = faults.map(List::copyOf);
    keep = List.copyOf(keep);
  }

  /** The section that uses the default range for every key. */
  public static final FuzzSection USUAL =
      new FuzzSection(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          List.of());

  /** A section of the scenario that swarm testing leaves unchanged. */
  public enum Kept {
    /** The servers, their number and their settings. */
    SYSTEM,
    NETWORK,
    DISK,
    CLOCKS,
    /** The workload, including explicit operations. */
    WORKLOAD,
    /** The scenario's own faults; drawn faults are added to them. */
    FAULTS,
    CHECKS
  }
}
