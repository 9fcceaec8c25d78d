package dev.faultline.simulation.capability;

import dev.faultline.check.Validation;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A {@linkplain Deployment#capability capability} of a system that is checked after its recovery by
 * a node of its own. The check is one operation of that node.
 *
 * @param <M> the messages of the protocol
 */
public interface FinalChecker<M> {
  NodeId NODE = NodeId.of("check");

  /** Returns the name that verdicts and {@code expect} use. */
  String name();

  /** Creates the node, which must be able to decode the operations of the workload's service. */
  Client<M, Object, Object> client(Optional<String> service, Context<M> context);

  /** Returns the operation that checks a run with this history. */
  Record request(List<Operation> history);

  /** Returns the time after which the operation's outcome is unknown. */
  Duration timeout();

  /** Turns the outcome of the operation, which ended at this time and event, into a verdict. */
  Validation.Judgement judge(Outcome<?> outcome, List<Operation> history, long time, long event);
}
