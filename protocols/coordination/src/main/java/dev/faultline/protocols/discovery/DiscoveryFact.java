package dev.faultline.protocols.discovery;

import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;
import dev.faultline.values.NodeId;
import java.util.List;

/** The facts that service instances and their clients report. */
public sealed interface DiscoveryFact extends Fact {
  /** An instance became healthy, after a failed health check or after starting. */
  record CheckPassed() implements DiscoveryFact {
    @Override
    public String describe() {
      return "passed its health check";
    }
  }

  /** A healthy instance failed its health check. */
  record CheckFailed(NodeId suspect) implements DiscoveryFact, Detection {
    @Override
    public String describe() {
      return "failed its health check";
    }
  }

  /** A client without a cache began an operation, which must use endpoints read after this time. */
  record Resolving() implements DiscoveryFact {
    @Override
    public String describe() {
      return "began to look up the endpoints";
    }
  }

  /** A client returned endpoints to the application, or called one. */
  record Resolved(List<NodeId> instances) implements DiscoveryFact {
    public Resolved {
      instances = List.copyOf(instances);
    }

    @Override
    public String describe() {
      return "served the endpoints " + instances;
    }
  }

  /** A gauge: the number of endpoints that a client found in its last lookup. */
  record KnownEndpoints(long value) implements DiscoveryFact, Level {
    @Override
    public String level() {
      return "endpoints";
    }

    @Override
    public boolean isOpinion() {
      return true;
    }
  }
}
