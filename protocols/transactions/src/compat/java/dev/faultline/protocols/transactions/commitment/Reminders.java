package dev.faultline.protocols.transactions.commitment;

import dev.faultline.node.Context;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * @deprecated Use {@link TransactionTimeoutQueue}.
 */
@Deprecated
public final class Reminders extends TransactionTimeoutQueue {
  public Reminders(Context<?> context, String name, Duration after, Consumer<Txid> action) {
    super(context, name, after, action);
  }
}
