package dev.faultline.protocols.transactions.commitment;

import java.util.function.Consumer;

/**
 * @deprecated Use {@link LockWaitQueue}.
 */
@Deprecated
public final class Turns<P> extends LockWaitQueue<P> {
  public Turns(LockPolicy policy, Consumer<P> turn, Consumer<P> conflict) {
    super(policy, turn, conflict);
  }
}
