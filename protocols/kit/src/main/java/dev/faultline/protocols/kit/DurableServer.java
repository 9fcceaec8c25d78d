package dev.faultline.protocols.kit;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.values.NodeId;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A server with a {@link DurableState}, which it recovers when it starts. If the disk lost a synced
 * record, the server reports {@link FoundDamage} and ignores all messages.
 *
 * @param <M> the protocol's messages
 * @param <C> a change of its state: an immutable record
 */
@API(status = API.Status.STABLE)
public abstract class DurableServer<M, C> implements Node<M> {
  /** The context of this incarnation. */
  protected final Context<M> context;

  /** The log through which every change of the durable state must go. */
  protected final DurableState<C> log;

  private boolean damaged;

  /**
   * Creates a server that takes a snapshot every {@code compactEvery} changes; 0 for no compaction.
   */
  protected DurableServer(Context<M> context, int compactEvery) {
    this.context = context;
    this.log = new DurableState<>(context.disk(), compactEvery, this::apply, this::snapshot);
  }

  /** Updates the state in memory. It also runs during recovery, so it must send nothing. */
  protected abstract void apply(C change);

  /** Returns changes that rebuild the current state when they are applied to the initial one. */
  protected abstract List<C> snapshot();

  /** Handles a message. */
  protected abstract void handle(NodeId from, M message);

  /**
   * A hook that runs at startup, before the log is recovered. It runs even if recovery then fails,
   * so start timers in {@link #recovered} instead.
   */
  protected void starting() {}

  /** Runs after a successful recovery; see {@link DurableState#recover}. */
  protected void recovered() {}

  @Override
  public final void start() {
    starting();
    try {
      log.recover();
      recovered();
    } catch (LostWriteException lost) {
      damaged = true;
      context.report(new FoundDamage(lost.position()));
    }
  }

  @Override
  public final void receive(NodeId from, M message) {
    if (!damaged) {
      handle(from, message);
    }
  }

  private record View(long records) {}

  /**
   * Returns the state that traces and the debugger show: by default only the length of the log.
   * Override it to show more.
   */
  @Override
  public Record view() {
    return new View(log.size());
  }
}
