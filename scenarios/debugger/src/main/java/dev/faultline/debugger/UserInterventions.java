package dev.faultline.debugger;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The user's changes to a run, in order. They are applied as scenario faults, so the scenario alone
 * reproduces the debugged run.
 */
record UserInterventions(List<UserIntervention> all) {
  /** The id prefix of the scenario faults that represent the user's changes. */
  private static final String ID_PREFIX = "by-hand-";

  /** The duration of a message fault, short enough to affect no later send. */
  private static final Duration MOMENT = Duration.ofNanos(1);

  static final UserInterventions NONE = new UserInterventions(List.of());

  UserInterventions {
    all = List.copyOf(all);
  }

  /**
   * Returns a copy with one more change. It drops any change at a later time, which the user has
   * gone back from, and any earlier change to the same messages.
   */
  UserInterventions and(UserIntervention edit) {
    Stream<UserIntervention> earlier =
        all.stream()
            .filter(each -> each.when() <= edit.when())
            .filter(each -> !replaces(edit, each));
    return new UserInterventions(Stream.concat(earlier, Stream.of(edit)).toList());
  }

  private static boolean replaces(UserIntervention edit, UserIntervention earlier) {
    return edit instanceof UserIntervention.Redirected(MessageBatch now, long when)
        && earlier instanceof UserIntervention.Redirected(MessageBatch before, long then)
        && now.isSame(before);
  }

  UserInterventions withoutLast() {
    return new UserInterventions(all.subList(0, all.size() - 1));
  }

  /** Returns whether the user crashed this node and has not restarted it. */
  boolean isDown(NodeId node) {
    for (UserIntervention edit : all.reversed()) {
      if (edit instanceof UserIntervention.Stopped stopped && stopped.node().equals(node)) {
        return true;
      }
      if (edit instanceof UserIntervention.Started started && started.node().equals(node)) {
        return false;
      }
    }
    return false;
  }

  /** Returns the earlier change to the same batch of messages, if any. */
  Optional<MessageBatch> earlierVersionOf(MessageBatch batch) {
    for (UserIntervention edit : all) {
      if (edit instanceof UserIntervention.Redirected earlier && batch.isSame(earlier.batch())) {
        return Optional.of(earlier.batch());
      }
    }
    return Optional.empty();
  }

  /** Returns the scenario with the changes added as faults. */
  Scenario in(Scenario scenario) {
    List<Fault> faults = new ArrayList<>(scenario.faults());
    Set<String> taken = faults.stream().map(Fault::id).collect(Collectors.toSet());
    int number = 0;
    for (FaultAction action : actions()) {
      do {
        number++;
      } while (taken.contains(ID_PREFIX + number));
      faults.add(new Fault.Once(action).named(ID_PREFIX + number));
    }
    return scenario.edited(draft -> draft.faults = faults);
  }

  /** Counts the events up to this time that the changes add: each fault's start and end. */
  long eventsUpTo(long nanos) {
    return actions().stream()
        .mapToLong(action -> {
          long begins = begins(action);
          Optional<Long> ends = action.duration().map(length -> begins + length.toNanos());
          return (begins <= nanos ? 1L : 0L) + (ends.orElse(Long.MAX_VALUE) <= nanos ? 1L : 0L);
        })
        .sum();
  }

  private static long begins(FaultAction action) {
    return action.start() instanceof StartCondition.At(Duration time) ? time.toNanos() : 0;
  }

  private List<FaultAction> actions() {
    List<FaultAction> actions = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      switch (all.get(i)) {
        case UserIntervention.Stopped stopped ->
            actions.add(crash(stopped, all.subList(i, all.size())));
        case UserIntervention.Started started -> {}
        case UserIntervention.Redirected(MessageBatch batch, long when) ->
            batch.effects().forEach(effect -> actions.add(atSendTime(batch, effect)));
      }
    }
    return actions;
  }

  /** Returns a crash that lasts until the node's next restart, if there is one. */
  private static FaultAction crash(UserIntervention.Stopped stopped, List<UserIntervention> later) {
    Optional<Duration> duration =
        later.stream()
            .filter(edit ->
                edit instanceof UserIntervention.Started started
                    && started.node().equals(stopped.node()))
            .findFirst()
            .map(started -> Duration.ofNanos(started.when() - stopped.when()));
    return action(
        stopped.when(),
        duration,
        new Effect.Crash(new Target.Named(List.of(stopped.node())), false));
  }

  private static FaultAction atSendTime(MessageBatch batch, Effect effect) {
    return action(batch.at(), effect.isLasting() ? Optional.of(MOMENT) : Optional.empty(), effect);
  }

  private static FaultAction action(long at, Optional<Duration> duration, Effect effect) {
    return new FaultAction("", new StartCondition.At(Duration.ofNanos(at)), duration, effect);
  }
}
