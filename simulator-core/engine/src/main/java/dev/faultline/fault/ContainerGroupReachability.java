package dev.faultline.fault;

import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * Knows which container groups the requests of a run reached. Probes and the orchestrator notice a
 * fault on any other group, but no request does, so the run lists it as having had no effect.
 */
public interface ContainerGroupReachability {
  /** Says that no request reached any of these groups from a virtual time on, if that is so. */
  Optional<String> whyUnreached(List<NodeId> groups, long fromNanos);
}
