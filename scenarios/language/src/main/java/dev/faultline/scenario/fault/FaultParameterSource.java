package dev.faultline.scenario.fault;

import dev.faultline.fault.Target;
import dev.faultline.network.BurstLoss;
import dev.faultline.random.Distribution;
import dev.faultline.random.SeededRandom;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;

/** Draws the parameters of random faults: targets, durations and magnitudes. */
public interface FaultParameterSource {
  FaultGenerationContext scene();

  /** Draws a target: servers, or also clients in systems where client failures matter. */
  Target anybody(SeededRandom random);

  /** Draws a target of any number of servers. */
  Target target(SeededRandom random);

  /** Draws a target of one server. */
  Target one(SeededRandom random);

  /** Draws the names of one or two servers. */
  List<NodeId> some(SeededRandom random);

  /** Like {@link #some}, but may return an empty list, which stands for all nodes. */
  default List<NodeId> someOrAny(SeededRandom random) {
    return random.at("any").chance(0.5) ? List.of() : some(random);
  }

  /** Draws a round number from a log-uniform distribution. */
  double size(double least, double most, SeededRandom random);

  default double factor(SeededRandom random) {
    return size(2, 1000, random);
  }

  /** Draws a share of messages or records. */
  default Share share(SeededRandom random) {
    return random.pick(List.of(new Share(0.05), new Share(0.2), new Share(0.5), new Share(0.9)));
  }

  /** Draws a duration between two multiples of the protocol's time scale. */
  Duration time(double least, double most, SeededRandom random);

  /** Draws a latency distribution with about this median. */
  Distribution around(Duration median, SeededRandom random);

  BurstLoss bursts(SeededRandom random);
}
