package dev.faultline.campaign.swarm;

import dev.faultline.campaign.swarm.TargetedEffectGenerator.Drawn;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.StartCondition;
import dev.faultline.scenario.Fault;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects and names the faults of a targeted seed. Times are nanoseconds. */
final class TargetedFaultList {
  private final long duration;
  private final List<Fault> faults = new ArrayList<>();

  TargetedFaultList(Duration duration) {
    this.duration = duration.toNanos();
  }

  long duration() {
    return duration;
  }

  List<Fault> all() {
    return faults;
  }

  /** Adds a fault at a time, unless the run is over by then. */
  void addAt(long at, Drawn drawn) {
    if (at < duration) {
      StartCondition anchor = new StartCondition.At(time(at));
      Effect effect = drawn.effect();
      faults.add(
          new Fault.Once(new FaultAction(id(effect), anchor, Optional.of(drawn.length()), effect)));
    }
  }

  /** Adds a fault that an event of a period triggers at most once, unless the run is over. */
  void addTriggered(FaultRule.Trigger trigger, Share chance, long from, long until, Drawn drawn) {
    if (from < duration) {
      addRule(
          new FaultRule.Each(
              trigger, chance, time(until - from), time(from), Optional.of(time(until))),
          drawn);
    }
  }

  void addRule(FaultRule.Schedule schedule, Drawn drawn) {
    Optional<DurationRange> length = Optional.of(DurationRange.of(drawn.length()));
    faults.add(
        new Fault.Repeated(new FaultRule(id(drawn.effect()), schedule, length, drawn.effect())));
  }

  private String id(Effect effect) {
    return effect.kind().word() + "-targeted-" + (faults.size() + 1);
  }

  /** Rounds a time down to microseconds, which is easier to read. */
  private static Duration time(long nanos) {
    return Duration.ofNanos(nanos - nanos % 1_000);
  }
}
