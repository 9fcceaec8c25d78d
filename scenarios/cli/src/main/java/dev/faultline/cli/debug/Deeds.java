package dev.faultline.cli.debug;

import dev.faultline.fault.Anchor;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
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
 * What was done by hand, in order. A run meets it as faults of its scenario, so that the scenario
 * alone leads to the same place.
 */
record Deeds(List<Deed> all) {
  /** Of the faults that stand for deeds. */
  private static final String ID = "by-hand-";

  /** Short enough for nothing else to be sent meanwhile. */
  private static final Duration MOMENT = Duration.ofNanos(1);

  static final Deeds NONE = new Deeds(List.of());

  Deeds {
    all = List.copyOf(all);
  }

  /**
   * One more. What was done later than that belongs to another future, and is forgotten; so is what
   * was done to the same messages.
   */
  Deeds and(Deed deed) {
    Stream<Deed> earlier =
        all.stream()
            .filter(each -> each.when() <= deed.when())
            .filter(each -> !replaces(deed, each));
    return new Deeds(Stream.concat(earlier, Stream.of(deed)).toList());
  }

  private static boolean replaces(Deed deed, Deed earlier) {
    return deed instanceof Deed.Redirected(Sending now, long when)
        && earlier instanceof Deed.Redirected(Sending before, long then)
        && now.isSame(before);
  }

  /** All but the last one. */
  Deeds withoutLast() {
    return new Deeds(all.subList(0, all.size() - 1));
  }

  /** Was this node stopped by hand, and not started since? */
  boolean isDown(NodeId node) {
    return all.stream()
        .flatMap(deed ->
            switch (deed) {
              case Deed.Stopped(NodeId which, long when) when which.equals(node) -> Stream.of(true);
              case Deed.Started(NodeId which, long when) when which.equals(node) ->
                  Stream.of(false);
              default -> Stream.<Boolean>empty();
            })
        .reduce(false, (before, after) -> after);
  }

  /** What was done to the same messages. */
  Optional<Sending> about(Sending sending) {
    return all.stream()
        .flatMap(deed ->
            deed instanceof Deed.Redirected(Sending before, long when)
                ? Stream.of(before)
                : Stream.of())
        .filter(sending::isSame)
        .findFirst();
  }

  /** The scenario in which all this happens. */
  Scenario in(Scenario scenario) {
    List<Fault> faults = new ArrayList<>(scenario.faults());
    Set<String> taken = faults.stream().map(Fault::id).collect(Collectors.toSet());
    int number = 0;
    for (FaultAction action : actions()) {
      do {
        number++;
      } while (taken.contains(ID + number));
      faults.add(new Fault.Once(action).named(ID + number));
    }
    return scenario.edited(draft -> draft.faults = faults);
  }

  /** How many events of the run these faults are, up to a moment. */
  long eventsUpTo(long nanos) {
    return actions().stream()
        .mapToLong(action -> {
          long begins = begins(action);
          Optional<Long> ends = action.lasts().map(length -> begins + length.toNanos());
          return (begins <= nanos ? 1L : 0L) + (ends.orElse(Long.MAX_VALUE) <= nanos ? 1L : 0L);
        })
        .sum();
  }

  private static long begins(FaultAction action) {
    return action.anchor() instanceof Anchor.At(Duration time) ? time.toNanos() : 0;
  }

  private List<FaultAction> actions() {
    List<FaultAction> actions = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      switch (all.get(i)) {
        case Deed.Stopped stopped -> actions.add(crash(stopped, all.subList(i, all.size())));
        case Deed.Started started -> {}
        case Deed.Redirected(Sending sending, long when) ->
            sending.effects().forEach(effect -> actions.add(atSending(sending, effect)));
      }
    }
    return actions;
  }

  /** It lasts until the node is started. */
  private static FaultAction crash(Deed.Stopped stopped, List<Deed> later) {
    Optional<Duration> lasts =
        later.stream()
            .filter(deed ->
                deed instanceof Deed.Started started && started.node().equals(stopped.node()))
            .findFirst()
            .map(started -> Duration.ofNanos(started.when() - stopped.when()));
    return action(
        stopped.when(), lasts, new Effect.Crash(new Target.Named(List.of(stopped.node())), false));
  }

  private static FaultAction atSending(Sending sending, Effect effect) {
    return action(
        sending.at(), effect.isLasting() ? Optional.of(MOMENT) : Optional.empty(), effect);
  }

  private static FaultAction action(long at, Optional<Duration> lasts, Effect effect) {
    return new FaultAction("", new Anchor.At(Duration.ofNanos(at)), lasts, effect);
  }
}
