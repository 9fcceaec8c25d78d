package dev.faultline.scenario.fault;

import dev.faultline.fault.Target;
import dev.faultline.network.BurstLoss;
import dev.faultline.random.Distribution;
import dev.faultline.random.Luck;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;

/** Draws the parameters of random faults: targets, durations and magnitudes. */
public interface Pool {
  Scene scene();

  /** Draws a target: servers, or also clients in systems where client failures matter. */
  Target anybody(Luck random);

  /** Draws a target of any number of servers. */
  Target target(Luck random);

  /** Draws a target of one server. */
  Target one(Luck random);

  /** Draws the names of one or two servers. */
  List<NodeId> some(Luck random);

  /** Like {@link #some}, but may return an empty list, which stands for all nodes. */
  default List<NodeId> someOrAny(Luck random) {
    return random.at("any").chance(0.5) ? List.of() : some(random);
  }

  /** Draws a round number from a log-uniform distribution. */
  double size(double least, double most, Luck random);

  default double factor(Luck random) {
    return size(2, 1000, random);
  }

  /** Draws a share of messages or records. */
  default Share share(Luck random) {
    return random.pick(List.of(new Share(0.05), new Share(0.2), new Share(0.5), new Share(0.9)));
  }

  /** Draws a duration between two multiples of the protocol's time scale. */
  Duration time(double least, double most, Luck random);

  /** Draws a latency distribution with about this median. */
  Distribution around(Duration median, Luck random);

  BurstLoss bursts(Luck random);
}
