package dev.faultline.protocols.transactions.commitment;

import dev.faultline.node.Context;
import dev.faultline.node.StaleAwareTimer;
import dev.faultline.node.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Consumer;

/** Timeouts of equal length for many transactions, on a single timer. */
public final class TransactionTimeoutQueue {
  private final Context<?> context;
  private final long after;
  private final Consumer<Txid> action;
  private final Timer timer;

  /** The deadlines, earliest first, since all timeouts are equally long. */
  private final SequencedMap<Txid, Long> due = new LinkedHashMap<>();

  public TransactionTimeoutQueue(
      Context<?> context, String name, Duration after, Consumer<Txid> action) {
    this.context = context;
    this.after = after.toNanos();
    this.action = action;
    this.timer = context.timer(name, this::fire);
  }

  /** Starts or restarts the timeout of a transaction. */
  public void remind(Txid id) {
    due.remove(id);
    due.put(id, context.nanoTime() + after);
    StaleAwareTimer.setStale(timer, false);
    if (!timer.isRunning()) {
      timer.restart(after);
    }
  }

  public void forget(Txid id) {
    due.remove(id);
    StaleAwareTimer.setStale(timer, due.isEmpty());
  }

  public void stop() {
    due.clear();
    timer.cancel();
  }

  private void fire() {
    long now = context.nanoTime();
    List<Txid> past = new ArrayList<>();
    for (Map.Entry<Txid, Long> each : due.entrySet()) {
      if (each.getValue() - now > 0) {
        break;
      }
      past.add(each.getKey());
    }
    past.forEach(due::remove);
    past.forEach(action);
    if (!due.isEmpty()) {
      timer.restart(Math.max(0, due.firstEntry().getValue() - now));
    }
  }
}
