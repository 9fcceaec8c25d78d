package dev.faultline.explore.prefix;

import dev.faultline.schedule.Action;
import dev.faultline.schedule.MessageSelector;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The messages that a schedule has in flight, by their numbers in the original run. */
final class RecordedMessages {
  private final Map<Long, Message> inFlight = new LinkedHashMap<>();

  static final class Message {
    final String type;
    final NodeId from;
    final NodeId to;
    final Object content;

    /** How many copies have yet to arrive or get lost. */
    int copies;

    /** Whether it waits in the inbox of its receiver. */
    boolean hasArrived;

    /** Whether its sender or receiver has stopped since it was sent. */
    boolean isDisconnected;

    Message(String type, NodeId from, NodeId to, Object content, int copies) {
      this.type = type;
      this.from = from;
      this.to = to;
      this.content = content;
      this.copies = copies;
    }
  }

  void add(long number, Message message) {
    inFlight.put(number, message);
  }

  Optional<Message> find(long number) {
    return Optional.ofNullable(inFlight.get(number));
  }

  Action deliver(Message message) {
    return transmit(message, --message.copies > 0 ? Action.Fate.DUPLICATE : Action.Fate.DELIVER);
  }

  /** Returns no step if another copy is still to come. */
  Optional<Action> lose(Message message) {
    return --message.copies > 0
        ? Optional.empty()
        : Optional.of(transmit(message, Action.Fate.DROP));
  }

  /** Returns the steps that drop the inbox of a node that has stopped. */
  List<Action> stop(NodeId node) {
    inFlight
        .values()
        .forEach(each -> each.isDisconnected |= each.from.equals(node) || each.to.equals(node));
    return drop(each -> each.hasArrived && each.to.equals(node) && each.copies == 0);
  }

  List<Action> drop(Predicate<Message> isLost) {
    List<Action> drops = new ArrayList<>();
    for (Message message : inFlight.values().stream().filter(isLost).toList()) {
      drops.add(transmit(message, Action.Fate.DROP));
    }
    return drops;
  }

  private Action transmit(Message message, Action.Fate fate) {
    List<Message> alike =
        inFlight.values().stream()
            .filter(each -> each.from.equals(message.from) && each.to.equals(message.to))
            .filter(each -> each.type.equals(message.type))
            .toList();
    if (fate != Action.Fate.DUPLICATE) {
      inFlight.values().remove(message);
    }
    return new Action.Transmit(
        fate,
        new MessageSelector(message.type, message.from, message.to, alike.indexOf(message) + 1));
  }
}
