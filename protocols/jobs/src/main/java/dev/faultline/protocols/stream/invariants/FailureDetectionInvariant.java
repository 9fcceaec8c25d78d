package dev.faultline.protocols.stream.invariants;

import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.stream.FailureCause;
import dev.faultline.protocols.stream.StreamFact.JobFailed;
import dev.faultline.protocols.stream.StreamFact.JobStarted;
import dev.faultline.protocols.stream.StreamFact.TaskManagerLost;
import dev.faultline.protocols.stream.TimingFact.HeartbeatReceived;
import dev.faultline.protocols.stream.TimingFact.HeartbeatRefused;
import dev.faultline.protocols.stream.config.FlinkConfig;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Task managers are lost when the heartbeat settings say so, and only live ones have tasks. */
final class FailureDetectionInvariant extends JobManagerInvariant {
  private record Heartbeats(long last, int refusals) {}

  private final Map<NodeId, Heartbeats> alive = new LinkedHashMap<>();
  private List<NodeId> placement = List.of();

  FailureDetectionInvariant(FlinkConfig config) {
    super(
        "failure-detection",
        "A task manager that is given up too early causes a needless restart. One that is kept too long stalls the job.",
        config,
        List.of(
            HeartbeatReceived.class,
            HeartbeatRefused.class,
            TaskManagerLost.class,
            JobStarted.class,
            JobFailed.class));
  }

  @Override
  void reset() {
    alive.clear();
    placement = List.of();
  }

  @Override
  void check(Fact fact, Verdicts verdicts) {
    switch (fact) {
      case HeartbeatReceived(NodeId node) -> alive.put(node, new Heartbeats(now, 0));
      case HeartbeatRefused(NodeId node) ->
          alive.computeIfPresent(
              node, (same, before) -> new Heartbeats(before.last(), before.refusals() + 1));
      case TaskManagerLost(NodeId node, FailureCause cause) -> {
        Heartbeats heard = alive.remove(node);
        require(
            heard != null && justifies(heard, cause),
            verdicts,
            "%s was declared lost earlier than the heartbeat settings allow",
            node);
      }
      case JobStarted started -> {
        placement = started.placement();
        require(
            placement.stream()
                .allMatch(node ->
                    alive.containsKey(node)
                        && Collections.frequency(placement, node) <= config.slots()),
            verdicts,
            "attempt %d was deployed to a slot that no live task manager offers",
            started.attempt());
      }
      case JobFailed failed -> placement = List.of();
      default -> {}
    }
  }

  private boolean justifies(Heartbeats heard, FailureCause cause) {
    return switch (cause) {
      case HEARTBEAT_TIMEOUT -> now - heard.last() >= config.heartbeatTimeout().toNanos();
      case HEARTBEATS_REFUSED -> isUnreachable(heard);
      default -> true;
    };
  }

  private boolean isUnreachable(Heartbeats heard) {
    return config.rpcFailureThreshold() > 0 && heard.refusals() >= config.rpcFailureThreshold();
  }

  @Override
  void checkDueBefore(long time, Verdicts verdicts) {
    require(
        now - time >= config.heartbeatInterval().toNanos(),
        verdicts,
        "heartbeats were requested more often than heartbeat.interval");
    alive.forEach((node, heard) ->
        require(
            time - heard.last() <= config.heartbeatTimeout().toNanos() && !isUnreachable(heard),
            verdicts,
            () ->
                ViolationMessage.of(
                    "the task manager %s was not declared lost, although its heartbeats had timed out or were refused too often",
                    node)));
    require(
        alive.keySet().containsAll(placement),
        verdicts,
        "the job did not fail when one of its task managers was lost");
  }
}
