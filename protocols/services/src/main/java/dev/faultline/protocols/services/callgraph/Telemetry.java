package dev.faultline.protocols.services.callgraph;

import dev.faultline.trace.SilentFact;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** The measurements that services report to the run. They do not affect it. */
public sealed interface Telemetry extends SilentFact {

  /**
   * A call has ended at its caller, after all its attempts.
   *
   * @param edge an index of {@link CallGraph#edges}
   * @param attempts 0 if the call failed before anything was sent
   * @param latencyNanos in virtual time, whatever the drift of the caller's clock
   */
  record CallEnded(int edge, boolean succeeded, int attempts, long latencyNanos)
      implements Telemetry {}

  /**
   * The orchestrator's view of a service has changed.
   *
   * @param service an index of {@link CallGraph#services}
   */
  record ReplicasChanged(int service, int desired, int ready) implements Telemetry {}

  /**
   * A container of a service has been started again.
   *
   * @param failedProbe the kind of probe that ordered the restart, such as {@code liveness}
   * @param isAfterReboot whether it had ended together with its host
   */
  record Restarted(int service, Optional<String> failedProbe, boolean isAfterReboot)
      implements Telemetry {}

  /** The orchestrator has done something that belongs in the {@link ClusterLog}. */
  record Logged(ClusterEvent.Kind kind, String text) implements Telemetry {}

  /**
   * A rollout or a drain has begun, or its state has changed.
   *
   * @param command numbers the commands of a run
   * @param incomplete what to report if it gets no further; empty once it has completed
   */
  record CommandProgressed(int command, Optional<String> incomplete) implements Telemetry {}

  /** A pod has got a host or another role; {@code host} is empty once the pod is deleted. */
  record PodPlaced(NodeId pod, Optional<NodeId> host, boolean isPrimary) implements Telemetry {}

  /**
   * A span of a sampled request has started.
   *
   * @param parent 0 for the root
   */
  record SpanStarted(long trace, long id, long parent, Span.Kind kind, String service, String name)
      implements Telemetry {}

  /** A span has ended; {@code error} is empty if it succeeded. */
  record SpanEnded(long trace, long id, String error) implements Telemetry {}
}
