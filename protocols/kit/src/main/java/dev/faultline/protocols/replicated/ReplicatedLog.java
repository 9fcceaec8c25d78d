package dev.faultline.protocols.replicated;

import dev.faultline.check.Invariant;
import dev.faultline.check.InvariantWithIdleOverride;
import dev.faultline.disk.NamedDisk;
import dev.faultline.node.Context;
import dev.faultline.simulation.Deployment;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A replicated log that other systems, such as coordinators and lock services, can embed. Its disk
 * formatting, invariants and fault budget apply as when it runs alone.
 *
 * @param <M> its messages
 */
@API(status = API.Status.STABLE)
public interface ReplicatedLog<M> extends Deployment<M> {
  /**
   * Creates the node for a server's next incarnation.
   *
   * @param context embedded under a name; {@link #format} gets the {@link NamedDisk} of that name
   * @param machine the state machine of this server
   * @param program runs while this server is the leader
   */
  LogServer<M> server(Context<M> context, StateMachine<?, ?> machine, LeaderProgram program);

  /**
   * Returns the log's invariants for use in an embedding system. They pass even if they had nothing
   * to check, so a short run that takes no snapshot is not undecided.
   */
  default List<Invariant> rulesInside() {
    return invariants().stream()
        .<Invariant>map(rule -> new InvariantWithIdleOverride(rule, true))
        .toList();
  }
}
