package dev.faultline.scenario.file;

import dev.faultline.scenario.Check;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScheduleSupport;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.Value;
import dev.faultline.schedule.Action;
import dev.faultline.schedule.Schedule;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Rejects a schedule that contradicts itself or the rest of its scenario. */
record ScheduleValidator(Scenario scenario, Schedule schedule, Value root) {
  void validate(Deployment<?> system) {
    ScheduleSupport.obstacle("a schedule", scenario, system)
        .ifPresent(why -> {
          throw at(Schedule.KEY).error(why);
        });
    refuseIf(
        !scenario.faults().isEmpty(),
        "faults",
        "expected none beside a schedule; use its steps crash, drop, duplicate and pause");
    refuseIf(
        scenario.recovery() != HealingPolicy.NONE,
        "recovery",
        "expected false, because a run ends with its schedule; leave this key out");
    refuseIf(
        scenario.fuzz().isPresent(),
        "fuzz",
        "a schedule fixes the run, so a campaign has nothing to draw; leave this section out");
    refuseGates();
    List<Value> steps = at(Schedule.KEY).items(Codecs.TEXT);
    validateTimes(steps);
    validateClients(steps);
  }

  private void refuseGates() {
    for (int i = 0; i < scenario.checks().size(); i++) {
      if (scenario.checks().get(i) instanceof Check.Limit) {
        throw at("checks")
            .items(Codecs.TEXT)
            .get(i)
            .error(
                "expected an invariant or a consistency model, got a gate; a run with a schedule measures nothing");
      }
    }
  }

  private void validateTimes(List<Value> steps) {
    List<Duration> times = schedule.times();
    for (int i = 1; i < times.size(); i++) {
      if (times.get(i).compareTo(times.get(i - 1)) < 0) {
        throw steps
            .get(i)
            .refusal(
                "at: expected at least "
                    + Durations.format(times.get(i - 1))
                    + ", the time of the previous step, got "
                    + Durations.format(times.get(i)));
      }
    }
    if (!times.isEmpty() && scenario.duration().compareTo(times.getLast()) <= 0) {
      throw at("duration")
          .error(
              "expected more than "
                  + Durations.format(times.getLast())
                  + ", the time of the last step of the schedule, got "
                  + Durations.format(scenario.duration())
                  + "; leave this key out to take all steps");
    }
  }

  private void validateClients(List<Value> steps) {
    Map<NodeId, Integer> uninvoked = new HashMap<>();
    scenario.operations().forEach(each -> uninvoked.merge(each.client(), 1, Integer::sum));
    for (int i = 0; i < steps.size(); i++) {
      if (schedule.steps().get(i).action() instanceof Action.Invoke(NodeId client)
          && uninvoked.merge(client, -1, Integer::sum) < 0) {
        throw steps.get(i).refusal("invoke: " + client + " has no further entry in 'operations'");
      }
    }
  }

  private void refuseIf(boolean condition, String key, String problem) {
    if (condition) {
      throw at(key).error(problem);
    }
  }

  private Value at(String key) {
    return root.get(key).orElse(root);
  }
}
