package dev.faultline.scenario.fault;

import dev.faultline.fault.Target;
import dev.faultline.network.BurstLoss;
import dev.faultline.random.Distribution;
import dev.faultline.random.Luck;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;

/** What a fault is drawn from: whom it can hit, and how long and how much is usual. */
public interface Pool {
  /** What faults can be about. */
  Scene scene();

  /** Servers, or clients where they may matter as much. */
  Target anybody(Luck luck);

  /** Any servers. */
  Target target(Luck luck);

  /** One server. */
  Target one(Luck luck);

  /** The names of one or two servers. */
  List<NodeId> some(Luck luck);

  /** The same, or none at all, which stands for all nodes. */
  default List<NodeId> someOrAny(Luck luck) {
    return luck.at("any").chance(0.5) ? List.of() : some(luck);
  }

  /** A number of few digits, each order of magnitude as likely as any other. */
  double size(double least, double most, Luck luck);

  /** How many times as long something takes. */
  default double factor(Luck luck) {
    return size(2, 1000, luck);
  }

  /** A share of messages or records. */
  default Share share(Luck luck) {
    return luck.pick(List.of(new Share(0.05), new Share(0.2), new Share(0.5), new Share(0.9)));
  }

  /** From so many times the pace of the protocol to so many. */
  Duration time(double least, double most, Luck luck);

  /** Times of about this median. */
  Distribution around(Duration median, Luck luck);

  /** Loss that comes in bursts. */
  BurstLoss bursts(Luck luck);
}
