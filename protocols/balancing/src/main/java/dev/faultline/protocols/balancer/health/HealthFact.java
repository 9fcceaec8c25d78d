package dev.faultline.protocols.balancer.health;

import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;

/** The facts that nodes report about the health of their hosts. */
public sealed interface HealthFact extends Fact {
  /** A node has started, and initially considers all its hosts healthy. */
  record Watching(int hosts) implements HealthFact {
    @Override
    public String describe() {
      return "began to watch the health of " + hosts + (hosts == 1 ? " host" : " hosts");
    }
  }

  /** Too many probes of a host have failed. */
  record FoundUnhealthy(NodeId suspect) implements HealthFact, Detection {
    @Override
    public String describe() {
      return "found " + suspect + " unhealthy";
    }
  }

  /** A probe reply has shown that a host is draining. */
  record FoundDraining(NodeId host) implements HealthFact {
    @Override
    public String describe() {
      return "found " + host + " draining";
    }
  }

  /** A host that was unhealthy or draining has answered enough probes. */
  record FoundHealthy(NodeId host) implements HealthFact {
    @Override
    public String describe() {
      return "found " + host + " healthy";
    }
  }

  /** A host was ejected because too many of its requests failed. */
  record Ejected(NodeId suspect, long forNanos, String why) implements HealthFact, Detection {
    @Override
    public String describe() {
      return "ejected " + suspect + " for " + Durations.format(forNanos) + ": " + why;
    }
  }

  /** An ejected host has returned to service. */
  record Readmitted(NodeId host) implements HealthFact {
    @Override
    public String describe() {
      return "readmitted " + host;
    }
  }

  /** A priority level, counted from 0, enters or leaves panic mode, which ignores host health. */
  record Panic(int level, boolean on) implements HealthFact {
    @Override
    public String describe() {
      return (on ? "entered" : "left") + " panic mode in level " + level;
    }
  }

  /** The policy has picked a host that is unhealthy, ejected or draining. */
  record PickedWhileOut(NodeId host, int level) implements HealthFact {
    @Override
    public String describe() {
      return "picked " + host + ", which is out";
    }
  }

  /** A gauge of the hosts that the node considers unhealthy, ejected or draining. */
  record HostsOut(String level, long value) implements HealthFact, Level {
    @Override
    public boolean isOpinion() {
      return true;
    }

    @Override
    public String describe() {
      return "has " + value + " of its hosts out";
    }
  }
}
