package dev.faultline.protocols.replicated;

import dev.faultline.check.Invariant;
import dev.faultline.check.SameRule;
import dev.faultline.disk.NamedDisk;
import dev.faultline.node.Context;
import dev.faultline.simulation.Deployment;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A system whose servers keep a log together, for others to stand on: coordinators, locks, names.
 * Its disks are formatted, its rules judged and its budget kept as when it runs by itself.
 *
 * @param <M> its messages
 */
@API(status = API.Status.STABLE)
public interface ReplicatedLog<M> extends Deployment<M> {
  /**
   * The program of a server's next life.
   *
   * @param context embedded under a name; {@link #format} gets the {@link NamedDisk} of that name
   * @param machine what the log drives at this server
   * @param program acts while this server leads
   */
  LogServer<M> server(Context<M> context, StateMachine<?, ?> machine, LeaderProgram program);

  /**
   * The rules that judge the log under another system. Short runs take no snapshot, and are judged
   * all the same.
   */
  default List<Invariant> rulesInside() {
    return invariants().stream().<Invariant>map(rule -> new SameRule(rule, true)).toList();
  }
}
