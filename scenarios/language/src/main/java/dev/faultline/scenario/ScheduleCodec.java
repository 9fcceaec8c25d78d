package dev.faultline.scenario;

import dev.faultline.disk.CrashOutcome;
import dev.faultline.random.ScheduledRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.schedule.Action;
import dev.faultline.schedule.HandlerInputs;
import dev.faultline.schedule.MessageSelector;
import dev.faultline.schedule.Schedule;
import dev.faultline.schedule.ScheduleStep;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The YAML form of a {@link Schedule}: a list of steps, each with the key of one action. */
final class ScheduleCodec {
  private static final String ACTIONS =
      "deliver, duplicate, drop, fire, sync, invoke, abandon, crash, start or pause";
  private static final String NTH =
      "Which of several, counted from 1 in the order of their start; 1 if it is omitted.";

  private ScheduleCodec() {}

  record MessageKeys(
      @About("The type of the message, as traces name it.") String message,
      @About("Its sender.") NodeId from,
      @About("Its receiver.") NodeId to,
      @About(NTH) Optional<Integer> nth) {
    MessageKeys {
      nth.ifPresent(number -> Require.atLeast(1, "nth", number));
    }

    Action action(Action.Fate fate) {
      return new Action.Transmit(fate, new MessageSelector(message, from, to, nth.orElse(1)));
    }
  }

  record TimerKeys(
      @About("The name of the timer, as traces show it.") String timer,
      @About("Its node.") NodeId node,
      @About(NTH) Optional<Integer> nth) {
    TimerKeys {
      nth.ifPresent(number -> Require.atLeast(1, "nth", number));
    }
  }

  record CrashKeys(
      @About("The node that crashes.") NodeId node,
      @About(
              "How many of its oldest unsynced writes each cell or journal keeps, by name; by default none.")
          Optional<SortedMap<String, Integer>> keep,
      @About("The cells and journals in which the first write that is not kept is torn.")
          Optional<List<String>> tear) {}

  record StepKeys(
      @About("The virtual time in traces; by default 1 ms after the previous step.")
          Optional<Duration> at,
      @About("Delivers a message in flight.") Optional<MessageKeys> deliver,
      @About("Delivers a copy of a message, which stays in flight.")
          Optional<MessageKeys> duplicate,
      @About("Loses a message in flight.") Optional<MessageKeys> drop,
      @About("Fires a running timer, and advances its node's clock to the deadline.")
          Optional<TimerKeys> fire,
      @About("Completes the oldest pending sync of a node.") Optional<NodeId> sync,
      @About("Makes a client invoke its next listed operation.") Optional<NodeId> invoke,
      @About("Ends the open operation of a client with an unknown outcome.")
          Optional<NodeId> abandon,
      @About("Crashes a node, as a power loss does.") Optional<CrashKeys> crash,
      @About("Starts a node that is down.") Optional<NodeId> start,
      @About("Advances the clock of a node by an hour, without firing a timer.")
          Optional<NodeId> pause,
      @About(
              "The results of the handler's first draws among at most 8 values, each counted from 0.")
          Optional<List<Integer>> choices,
      @About("Selects the generator of the handler's other draws; by default 0.")
          Optional<Long> random,
      @About("Sets the node's monotonic clock, in nanoseconds.") Optional<Long> clock,
      @About("Sets the node's wall clock, in nanoseconds since 1970.") Optional<Long> wallClock) {}

  static Codec<Schedule> of(Codecs codecs) {
    return Codecs.listOrNone(
            codecs
                .record(StepKeys.class)
                .with("invoke", codecs.client())
                .with("abandon", codecs.client())
                .as(ScheduleCodec::read, ScheduleCodec::write),
            "a list of steps")
        .as(Schedule::new, Schedule::steps);
  }

  private static ScheduleStep read(StepKeys keys) {
    List<Action> actions =
        Stream.<Optional<? extends Action>>of(
                keys.deliver().map(message -> message.action(Action.Fate.DELIVER)),
                keys.duplicate().map(message -> message.action(Action.Fate.DUPLICATE)),
                keys.drop().map(message -> message.action(Action.Fate.DROP)),
                keys.fire()
                    .map(timer ->
                        new Action.Fire(timer.node(), timer.timer(), timer.nth().orElse(1))),
                keys.sync().map(Action.Sync::new),
                keys.invoke().map(Action.Invoke::new),
                keys.abandon().map(Action.Abandon::new),
                keys.crash().map(ScheduleCodec::read),
                keys.start().map(Action.Start::new),
                keys.pause().map(Action.Pause::new))
            .<Action>flatMap(Optional::stream)
            .toList();
    if (actions.size() != 1) {
      throw new IllegalArgumentException("expected exactly one of " + ACTIONS + " in a step");
    }
    List<Integer> choices = keys.choices().orElse(List.of());
    choices.forEach(
        choice -> Require.between("a choice", choice, 0, ScheduledRandom.MAX_CHOICES - 1));
    HandlerInputs inputs =
        new HandlerInputs(
            choices, keys.random().orElse(0L), unboxed(keys.clock()), unboxed(keys.wallClock()));
    return new ScheduleStep(actions.getFirst(), inputs, keys.at());
  }

  private static Action read(CrashKeys keys) {
    return new Action.Crash(
        keys.node(),
        new CrashOutcome(keys.keep().orElseGet(TreeMap::new), keys.tear().orElse(List.of())));
  }

  private static StepKeys write(ScheduleStep step) {
    Action action = step.action();
    HandlerInputs inputs = step.inputs();
    return new StepKeys(
        step.at(),
        message(action, Action.Fate.DELIVER),
        message(action, Action.Fate.DUPLICATE),
        message(action, Action.Fate.DROP),
        as(action, Action.Fire.class)
            .map(fire -> new TimerKeys(fire.timer(), fire.node(), unlessFirst(fire.nth()))),
        as(action, Action.Sync.class).map(Action::node),
        as(action, Action.Invoke.class).map(Action::node),
        as(action, Action.Abandon.class).map(Action::node),
        as(action, Action.Crash.class).map(ScheduleCodec::write),
        as(action, Action.Start.class).map(Action::node),
        as(action, Action.Pause.class).map(Action::node),
        Optional.of(inputs.choices()).filter(choices -> !choices.isEmpty()),
        Optional.of(inputs.random()).filter(random -> random != 0),
        inputs.clock().stream().boxed().findFirst(),
        inputs.wallClock().stream().boxed().findFirst());
  }

  private static CrashKeys write(Action.Crash crash) {
    return new CrashKeys(
        crash.node(),
        Optional.of(crash.outcome().keep()).filter(keep -> !keep.isEmpty()),
        Optional.of(crash.outcome().tear()).filter(tear -> !tear.isEmpty()));
  }

  private static Optional<MessageKeys> message(Action action, Action.Fate fate) {
    return as(action, Action.Transmit.class)
        .filter(transmit -> transmit.fate() == fate)
        .map(Action.Transmit::message)
        .map(message ->
            new MessageKeys(
                message.type(), message.from(), message.to(), unlessFirst(message.nth())));
  }

  private static <A extends Action> Optional<A> as(Action action, Class<A> type) {
    return Optional.of(action).filter(type::isInstance).map(type::cast);
  }

  private static Optional<Integer> unlessFirst(int nth) {
    return Optional.of(nth).filter(number -> number != 1);
  }

  private static OptionalLong unboxed(Optional<Long> value) {
    return value.map(OptionalLong::of).orElseGet(OptionalLong::empty);
  }
}
