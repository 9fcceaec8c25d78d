package dev.faultline.scenario.fault;

import dev.faultline.fault.Target;
import dev.faultline.network.BurstLoss;
import dev.faultline.random.Distribution;
import dev.faultline.random.Luck;
import dev.faultline.random.SeededRandom;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;

/**
 * @deprecated Use {@link FaultParameterSource}.
 */
@Deprecated
public interface Pool extends FaultParameterSource {
  Target anybody(Luck random);

  @Override
  default Target anybody(SeededRandom random) {
    return anybody(new Luck(random));
  }

  Target target(Luck random);

  @Override
  default Target target(SeededRandom random) {
    return target(new Luck(random));
  }

  Target one(Luck random);

  @Override
  default Target one(SeededRandom random) {
    return one(new Luck(random));
  }

  List<NodeId> some(Luck random);

  @Override
  default List<NodeId> some(SeededRandom random) {
    return some(new Luck(random));
  }

  double size(double least, double most, Luck random);

  @Override
  default double size(double least, double most, SeededRandom random) {
    return size(least, most, new Luck(random));
  }

  Duration time(double least, double most, Luck random);

  @Override
  default Duration time(double least, double most, SeededRandom random) {
    return time(least, most, new Luck(random));
  }

  Distribution around(Duration median, Luck random);

  @Override
  default Distribution around(Duration median, SeededRandom random) {
    return around(median, new Luck(random));
  }

  BurstLoss bursts(Luck random);

  @Override
  default BurstLoss bursts(SeededRandom random) {
    return bursts(new Luck(random));
  }

  default List<NodeId> someOrAny(Luck random) {
    return FaultParameterSource.super.someOrAny(random);
  }

  @Override
  default List<NodeId> someOrAny(SeededRandom random) {
    return someOrAny(new Luck(random));
  }

  default double factor(Luck random) {
    return FaultParameterSource.super.factor(random);
  }

  @Override
  default double factor(SeededRandom random) {
    return factor(new Luck(random));
  }

  default Share share(Luck random) {
    return FaultParameterSource.super.share(random);
  }

  @Override
  default Share share(SeededRandom random) {
    return share(new Luck(random));
  }
}
