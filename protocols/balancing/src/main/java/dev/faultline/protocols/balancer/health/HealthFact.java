package dev.faultline.protocols.balancer.health;

import dev.faultline.trace.Detection;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;

/** What nodes report of the health of their hosts. */
public sealed interface HealthFact extends Fact {
  /** A life of the node begins, and takes all its hosts for healthy. */
  record Watching(int hosts) implements HealthFact {
    @Override
    public String inWords() {
      return "began to watch the health of " + hosts + (hosts == 1 ? " host" : " hosts");
    }
  }

  /** Too many probes of a host have failed. */
  record FoundUnhealthy(NodeId suspect) implements HealthFact, Detection {
    @Override
    public String inWords() {
      return "found " + suspect + " unhealthy";
    }
  }

  /** A host has answered that it wants no more requests. */
  record FoundDraining(NodeId host) implements HealthFact {
    @Override
    public String inWords() {
      return "found " + host + " draining";
    }
  }

  /** A host that was unhealthy or draining has answered enough probes. */
  record FoundHealthy(NodeId host) implements HealthFact {
    @Override
    public String inWords() {
      return "found " + host + " healthy";
    }
  }

  /** Too many requests to a host have failed. */
  record Ejected(NodeId suspect, long forNanos, String why) implements HealthFact, Detection {
    @Override
    public String inWords() {
      return "ejected " + suspect + " for " + Durations.format(forNanos) + ": " + why;
    }
  }

  /** An ejection is over. */
  record Readmitted(NodeId host) implements HealthFact {
    @Override
    public String inWords() {
      return "readmitted " + host;
    }
  }

  /** The node begins or ceases to ignore the health of a level; levels count from 0. */
  record Panic(int level, boolean on) implements HealthFact {
    @Override
    public String inWords() {
      return (on ? "entered" : "left") + " panic mode in level " + level;
    }
  }

  /** The policy has picked a host that is unhealthy, ejected or draining. */
  record PickedWhileOut(NodeId host, int level) implements HealthFact {
    @Override
    public String inWords() {
      return "picked " + host + ", which is out";
    }
  }

  /** How many of its hosts the node takes for unhealthy, ejected or draining. */
  record HostsOut(String level, long value) implements HealthFact, Level {
    @Override
    public boolean isOpinion() {
      return true;
    }

    @Override
    public String inWords() {
      return "has " + value + " of its hosts out";
    }
  }
}
