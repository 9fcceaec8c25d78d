package dev.faultline.campaign.shrink;

import dev.faultline.campaign.shrink.RunTrace.Message;
import dev.faultline.check.ViolationMessageTimeEditor;
import dev.faultline.fault.Effect.Fate;
import dev.faultline.fault.FaultAction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the steps that a violation requires, by dropping every message that it does not depend on.
 * It first tries all messages of a node or of a type. It continues with the last messages, whose
 * loss changes the run least, and doubles the number of messages dropped at once while the
 * violation persists, so a long run takes little longer than a short one.
 */
final class MessageDeliveryPruner {
  /** The id prefix of the faults that drop the messages which the violation does not need. */
  static final String LOST = "not-needed-";

  /**
   * Allows for the retries in a short run; beyond twice its events, a run rarely has fewer steps.
   */
  private static final long RETRY_EVENTS = 100;

  private final ShrinkCandidateRunner runner;
  private final String violation;
  private final long maxEvents;

  /** The messages that proved necessary for the violation in the current round. */
  private final Set<Key> needed = new HashSet<>();

  private ScenarioWithResult smallest;
  private ViolationStepLister lister;

  private record Key(String from, String to, String type, long sent) {
    static Key of(Message message) {
      return new Key(message.from().name(), message.to().name(), message.type(), message.time());
    }
  }

  private MessageDeliveryPruner(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    this.runner = runner;
    this.violation = withoutTimes(sample);
    this.maxEvents = 2 * sample.result().events() + RETRY_EVENTS;
    this.smallest = sample;
    this.lister = ViolationStepLister.of(sample, runner);
  }

  /** Tries to drop each message of a failing run once, which finds most that are not needed. */
  static MessageDeliveryPruner firstRound(ScenarioWithResult sample, ShrinkCandidateRunner runner) {
    MessageDeliveryPruner pruner = new MessageDeliveryPruner(sample, runner);
    pruner.dropGroups(message -> Stream.of(message.from(), message.to()));
    pruner.dropGroups(message -> Stream.of(message.type()));
    pruner.dropFromTheEnd();
    return pruner;
  }

  /** Drops messages until each remaining one is needed. */
  void finish() {
    boolean dropped = true;
    while (dropped && !runner.isExhausted()) {
      dropped = dropFromTheEnd();
    }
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

  private boolean dropFromTheEnd() {
    needed.clear();
    boolean any = false;
    int count = 1;
    List<Message> last = last(count);
    while (!last.isEmpty() && !runner.isExhausted()) {
      if (tryDropping(last)) {
        any = true;
        count = 2 * last.size();
      } else if (last.size() == 1) {
        needed.add(Key.of(last.getFirst()));
      } else {
        count = last.size() / 2;
      }
      last = last(count);
    }
    return any;
  }

  /** Returns the last delivered messages that are not known to be needed, the latest first. */
  private List<Message> last(int count) {
    return lister.deliveries().reversed().stream()
        .filter(message -> !needed.contains(Key.of(message)))
        .limit(count)
        .toList();
  }

  private boolean tryDropping(List<Message> messages) {
    List<FaultAction> actions = new ArrayList<>(ScenarioEditor.actions(smallest.scenario()));
    messages.forEach(message -> actions.add(message.fault(LOST + actions.size(), new Fate.Drop())));
    Optional<ScenarioWithResult> same =
        runner
            .attempt(ScenarioEditor.withActions(smallest.scenario(), actions), maxEvents)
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
