package dev.faultline.protocols.discovery;

import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;
import dev.faultline.values.NodeId;
import java.util.List;

/** What instances and their callers report. */
public sealed interface DiscoveryFact extends Fact {
  /** An instance passes its check, having failed it or just started. */
  record CheckPassed() implements DiscoveryFact {
    @Override
    public String inWords() {
      return "passed its health check";
    }
  }

  /** An instance fails its check, having passed it. */
  record CheckFailed(NodeId suspect) implements DiscoveryFact, Detection {
    @Override
    public String inWords() {
      return "failed its health check";
    }
  }

  /** A client without a cache begins an operation, whose endpoints may be no older than this. */
  record Resolving() implements DiscoveryFact {
    @Override
    public String inWords() {
      return "began to look up the endpoints";
    }
  }

  /** A client handed endpoints to its user, or called one. */
  record Resolved(List<NodeId> instances) implements DiscoveryFact {
    public Resolved {
      instances = List.copyOf(instances);
    }

    @Override
    public String inWords() {
      return "served the endpoints " + instances;
    }
  }

  /** How many endpoints a client found when it asked last. */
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
