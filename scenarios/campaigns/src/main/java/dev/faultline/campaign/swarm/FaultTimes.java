package dev.faultline.campaign.swarm;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.FaultRule.AtRandom;
import dev.faultline.fault.FaultRule.Each;
import dev.faultline.fault.FaultRule.Every;
import dev.faultline.fault.FaultRule.Schedule;
import dev.faultline.fault.StartCondition;
import dev.faultline.scenario.Fault;
import java.time.Duration;

/** Moves faults in time. */
final class FaultTimes {
  private FaultTimes() {}

  /** A fault that counts the occurrences of an event has no time, and stays as it is. */
  static Fault shifted(Fault fault, Duration by) {
    return switch (fault) {
      case Fault.Once(
              FaultAction(
                  String id,
                  StartCondition.At(Duration time),
                  var faultDuration,
                  Effect effect)) ->
          new Fault.Once(
              new FaultAction(id, new StartCondition.At(time.plus(by)), faultDuration, effect));
      case Fault.Once triggered -> triggered;
      case Fault.Repeated(
              FaultRule(String id, Schedule schedule, var faultDuration, Effect effect)) ->
          new Fault.Repeated(new FaultRule(id, shifted(schedule, by), faultDuration, effect));
    };
  }

  private static Schedule shifted(Schedule schedule, Duration by) {
    return switch (schedule) {
      case Every(Duration period, Duration from, var until) ->
          new Every(period, from.plus(by), until.map(by::plus));
      case AtRandom(var rate, Duration stability, Duration from, var until) ->
          new AtRandom(rate, stability, from.plus(by), until.map(by::plus));
      case Each(var trigger, var chance, Duration stability, Duration from, var until) ->
          new Each(trigger, chance, stability, from.plus(by), until.map(by::plus));
    };
  }
}
