package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect.Fate.Corrupt;
import dev.faultline.fault.Effect.Fate.Delay;
import dev.faultline.fault.Effect.Fate.Drop;
import dev.faultline.fault.Effect.Fate.Duplicate;
import dev.faultline.fault.Effect.MessageFault;
import dev.faultline.fault.LinkEnd;
import dev.faultline.values.About;
import java.time.Duration;
import java.util.Optional;

/** The YAML keys of faults that affect individual messages. */
final class MessageKeys {
  private MessageKeys() {}

  /** The keys of {@code drop} and {@code corrupt}. */
  record Selected(
      @About("The senders to match: nodes, or a target such as leader; all if omitted.")
          LinkEnd from,
      @About("The receivers to match: nodes, or a target such as leader; all if omitted.")
          LinkEnd to,
      @About("The message type to match, such as AppendEntries; all if omitted.")
          Optional<String> message,
      @About("The number of messages affected.") int count) {
    static Selected of(MessageFault fault) {
      return new Selected(fault.from(), fault.to(), fault.message(), fault.count());
    }

    MessageFault dropped() {
      return new MessageFault(new Drop(), from, to, message, count);
    }

    MessageFault corrupted() {
      return new MessageFault(new Corrupt(), from, to, message, count);
    }
  }

  record Delayed(
      @About("The senders to match: nodes, or a target such as leader; all if omitted.")
          LinkEnd from,
      @About("The receivers to match: nodes, or a target such as leader; all if omitted.")
          LinkEnd to,
      @About("The message type to match, such as AppendEntries; all if omitted.")
          Optional<String> message,
      @About("The number of messages affected.") int count,
      @About("The extra delay of each message.") Duration by) {
    static Delayed of(MessageFault fault) {
      Duration by = fault.fate() instanceof Delay delay ? delay.by() : Duration.ZERO;
      return new Delayed(fault.from(), fault.to(), fault.message(), fault.count(), by);
    }

    MessageFault fault() {
      return new MessageFault(new Delay(by), from, to, message, count);
    }
  }

  record Duplicated(
      @About("The senders to match: nodes, or a target such as leader; all if omitted.")
          LinkEnd from,
      @About("The receivers to match: nodes, or a target such as leader; all if omitted.")
          LinkEnd to,
      @About("The message type to match, such as AppendEntries; all if omitted.")
          Optional<String> message,
      @About("The number of messages affected.") int count,
      @About("The delay between the original and the duplicate.") Duration after) {
    static Duplicated of(MessageFault fault) {
      Duration after =
          fault.fate() instanceof Duplicate duplicate ? duplicate.after() : Duration.ZERO;
      return new Duplicated(fault.from(), fault.to(), fault.message(), fault.count(), after);
    }

    MessageFault fault() {
      return new MessageFault(new Duplicate(after), from, to, message, count);
    }
  }
}
