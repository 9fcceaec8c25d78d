package dev.faultline.maelstrom.workload.kafka;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.workload.ActiveKeys;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Assign;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Crash;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Rewind;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Send;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Polled;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Sent;
import dev.faultline.service.Chooser;
import dev.faultline.service.Service;
import dev.faultline.workload.OperationGenerator;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Generates operations as Jepsen's test of Kafka does with Maelstrom's options. */
final class KafkaGenerator implements OperationGenerator {
  /** The mean time between two crashes of one client. */
  private static final Duration CRASH_INTERVAL = Duration.ofSeconds(30);

  /** One in this many assigns adds the keys with messages that no client has polled. */
  private static final int ASSIGNS_PER_CATCH_UP = 3;

  private final ActiveKeys keys;
  private final int clients;
  private final boolean schedulesCrashes;
  private final UnpolledKeys unpolled = new UnpolledKeys();

  /** The latest time at which an operation is known to have ended, in virtual nanoseconds. */
  private long now;

  private long nextCrash;

  KafkaGenerator(ActiveKeys keys, int clients, boolean schedulesCrashes) {
    this.keys = keys;
    this.clients = clients;
    this.schedulesCrashes = schedulesCrashes;
  }

  @Override
  public Record next(int client, Service.Kind kind, Chooser choose) {
    choose.last().ifPresent(this::observe);
    if (schedulesCrashes && nextCrash <= now) {
      nextCrash = now + choose.number(2 * CRASH_INTERVAL.toNanos() / clients);
      return new Crash();
    }
    if (kind.type() == Send.class) {
      return send(choose);
    }
    if (kind.type() == Assign.class) {
      return new Assign(keysToPoll(choose));
    }
    return kind.type() == Rewind.class ? new Rewind(keysToPoll(choose)) : kind.draw(choose);
  }

  private void observe(Operation ended) {
    now = Math.max(now, ended.completed());
    if (ended.operation() instanceof Send send
        && ended.outcome() instanceof Outcome.Ok<?>(Sent sent)) {
      unpolled.sent(send.key(), sent.offset());
    } else if (ended.outcome() instanceof Outcome.Ok<?>(Polled polled)) {
      unpolled.polled(polled);
    }
  }

  private Send send(Chooser choose) {
    Optional<ActiveKeys.Write> write = keys.drawWrite(choose);
    while (write.isEmpty()) {
      write = keys.drawWrite(choose);
    }
    return new Send(write.get().key(), write.get().value());
  }

  private List<Long> keysToPoll(Chooser choose) {
    List<Long> behind = choose.number(ASSIGNS_PER_CATCH_UP) == 1 ? unpolled.keys() : List.of();
    return Stream.concat(behind.stream(), Stream.of(keys.drawKey(choose))).distinct().toList();
  }
}
