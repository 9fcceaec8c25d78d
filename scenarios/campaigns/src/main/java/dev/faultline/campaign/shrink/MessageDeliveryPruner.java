package dev.faultline.campaign.shrink;

import dev.faultline.campaign.shrink.RunTrace.Message;
import dev.faultline.check.ViolationMessageTimeEditor;
import dev.faultline.fault.Effect.Fate;
import dev.faultline.fault.FaultAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the steps that a violation requires, by dropping every message that it does not depend on.
 * It first tries all messages of a node or of a type. It continues with single messages, and
 * doubles the number dropped at once while the violation persists, so a long run takes little
 * longer than a short one.
 */
final class MessageDeliveryPruner {
  /** The id prefix of the faults that drop the messages which the violation does not need. */
  static final String LOST = "not-needed-";

  /**
   * Allows for the retries in a short run; beyond twice its events, a run rarely has fewer steps.
   */
  private static final long RETRY_EVENTS = 100;

  private final ShrinkCandidateRunner runner;
  private final Order order;
  private final String violation;
  private final long maxEvents;

  /** The messages that proved necessary for the violation in the current round. */
  private final Set<Message.Key> needed = new HashSet<>();

  private ScenarioWithResult smallest;
  private ViolationStepLister lister;

  /** The order in which messages are dropped. Neither always leaves fewer steps. */
  enum Order {
    /**
     * The loss of a late message changes the run least. A drop fault waits for its message, which
     * later drops may delay; but if they prevent it, the fault can hit a needed message instead.
     */
    LAST_FIRST,
    /** Later drops cannot move the messages dropped so far, so each fault lasts only an instant. */
    EARLIEST_FIRST
  }

  private MessageDeliveryPruner(
      ScenarioWithResult sample, Order order, ShrinkCandidateRunner runner) {
    this.runner = runner;
    this.order = order;
    this.violation = withoutTimes(sample);
    this.maxEvents = 2 * sample.result().events() + RETRY_EVENTS;
    this.smallest = sample;
    this.lister = ViolationStepLister.of(sample, runner);
  }

  /** Tries to drop each message of a failing run once, which finds most that are not needed. */
  static MessageDeliveryPruner firstRound(
      ScenarioWithResult sample, Order order, ShrinkCandidateRunner runner) {
    MessageDeliveryPruner pruner = new MessageDeliveryPruner(sample, order, runner);
    pruner.dropGroups(message -> Stream.of(message.from(), message.to()));
    pruner.dropGroups(message -> Stream.of(message.type()));
    pruner.dropInOrder();
    return pruner;
  }

  /** Drops messages until each remaining one is needed. */
  void finish() {
    boolean dropped = true;
    while (dropped && !runner.isExhausted()) {
      dropped = dropInOrder();
    }
  }

  Order order() {
    return order;
  }

  /** Returns the steps that remain without the dropped messages. */
  List<Step> steps() {
    return lister.steps();
  }

  private <T> void dropGroups(Function<Message, Stream<T>> groups) {
    for (T group : lister.deliveries().reversed().stream().flatMap(groups).distinct().toList()) {
      List<Message> members =
          lister.deliveries().stream()
              .filter(message -> groups.apply(message).anyMatch(group::equals))
              .toList();
      if (members.size() > 2) {
        tryDropping(members);
      }
    }
  }

  private boolean dropInOrder() {
    needed.clear();
    boolean any = false;
    int count = 1;
    List<Message> next = next(count);
    while (!next.isEmpty() && !runner.isExhausted()) {
      if (tryDropping(next)) {
        any = true;
        count = 2 * next.size();
      } else if (next.size() == 1) {
        needed.add(next.getFirst().key());
      } else {
        count = next.size() / 2;
      }
      next = next(count);
    }
    return any;
  }

  /** Returns the next delivered messages in order that are not known to be needed. */
  private List<Message> next(int count) {
    List<Message> deliveries = lister.deliveries();
    return (order == Order.LAST_FIRST ? deliveries.reversed() : deliveries)
        .stream().filter(message -> !needed.contains(message.key())).limit(count).toList();
  }

  private boolean tryDropping(List<Message> messages) {
    List<FaultAction> actions = new ArrayList<>(ScenarioEditor.actions(smallest.scenario()));
    Optional<Duration> duration =
        order == Order.LAST_FIRST ? Optional.empty() : Optional.of(Duration.ofNanos(1));
    for (Message message : messages) {
      actions.add(
          ScenarioEditor.lasting(message.fault(LOST + actions.size(), new Fate.Drop()), duration));
    }
    // The end of such a fault is an event too.
    long allowed = maxEvents + (duration.isPresent() ? actions.size() : 0);
    Optional<ScenarioWithResult> same =
        runner
            .attempt(ScenarioEditor.withActions(smallest.scenario(), actions), allowed)
            .filter(other -> withoutTimes(other).equals(violation));
    Optional<ViolationStepLister> shorter =
        same.map(other -> ViolationStepLister.of(other, runner))
            .filter(other -> other.steps().size() < lister.steps().size());
    if (shorter.isPresent()) {
      smallest = same.get();
      lister = shorter.get();
    }
    return shorter.isPresent();
  }

  private static String withoutTimes(ScenarioWithResult sample) {
    return ViolationMessageTimeEditor.removed(sample.violation().claim());
  }
}
