package dev.faultline.protocols.primarybackup;

import dev.faultline.trace.Detection;
import dev.faultline.trace.Effectuation;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Following;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.Level;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** The facts that servers and monitors report. */
public sealed interface PrimaryBackupFact extends Fact {
  /** A monitor suspects a primary, or a primary suspects a backup. */
  record Suspected(NodeId suspect) implements PrimaryBackupFact, Detection {
    @Override
    public String describe() {
      return "suspected " + suspect;
    }
  }

  /**
   * The server became the primary, with a log that ends at {@code base}. It compared the logs of
   * the {@code consulted} servers, including its own.
   */
  record Promoted(int group, long epoch, Position base, List<NodeId> consulted)
      implements PrimaryBackupFact {
    public Promoted {
      consulted = List.copyOf(consulted);
    }

    @Override
    public String describe() {
      return "became primary of epoch "
          + epoch
          + (base.index() == 0 ? "" : ", with a log up to " + base);
    }
  }

  /** The server became the primary of group 1, which faults and charts treat as the leader. */
  record Leads(long term) implements PrimaryBackupFact, Leadership {
    @Override
    public String describe() {
      return "led in epoch " + term;
    }
  }

  /** The server is no longer the primary. */
  record SteppedDown(int group, long epoch) implements PrimaryBackupFact, Following {
    @Override
    public String describe() {
      return "stepped down as primary of epoch " + epoch;
    }
  }

  /** A majority of monitors has acknowledged a set of in-sync servers. */
  record InSync(int group, long epoch, List<NodeId> servers) implements PrimaryBackupFact {
    public InSync {
      servers = List.copyOf(servers);
    }

    @Override
    public String describe() {
      return "had " + servers + " in sync";
    }
  }

  /** A write that this primary executed is replicated as the mode requires, and becomes visible. */
  record Executed(WriteId write, Position position) implements PrimaryBackupFact, Effectuation {
    @Override
    public long requestKey() {
      return write.hash();
    }

    @Override
    public String describe() {
      return "executed " + write + " as " + position;
    }
  }

  /**
   * The primary acknowledged a write or its retry; {@code copies} are the in-sync servers, itself
   * included, that are known to have it.
   */
  record Acknowledged(WriteId write, long epoch, Position position, List<NodeId> copies)
      implements PrimaryBackupFact {
    public Acknowledged {
      copies = List.copyOf(copies);
    }

    @Override
    public String describe() {
      return "acknowledged " + write + ", " + position;
    }
  }

  /** A backup replaced its log with a snapshot from the primary. */
  record Rewound(Position from, Position to) implements PrimaryBackupFact {
    @Override
    public String describe() {
      return "replaced its log up to " + from + " by a snapshot up to " + to;
    }
  }

  /** A hash of the server's keys and values, reported at most one heartbeat after each change. */
  record Holds(int group, Position end, long digest) implements PrimaryBackupFact {
    @Override
    public String describe() {
      return "held the data up to " + end;
    }
  }

  /** A fallback server acknowledged a write, which it stores as a hint. */
  record Hinted(WriteId write) implements PrimaryBackupFact {
    @Override
    public String describe() {
      return "stood in for " + write;
    }
  }

  /** The server's disk lost a synced record, so the server has stopped serving requests. */
  record FoundDamage(long position) implements PrimaryBackupFact {}

  /** A gauge: the replication lag, in entries, of the slowest backup that could be promoted. */
  record Lag(int group, long value) implements PrimaryBackupFact, Level {
    @Override
    public String level() {
      return "lag";
    }

    @Override
    public String describe() {
      return "measured a lag of " + value;
    }
  }

  /** A gauge: 1 for a primary that can respond. The sum is the number of available groups. */
  record ActiveGroups(long value) implements PrimaryBackupFact, Level {
    @Override
    public String level() {
      return "capacity";
    }
  }

  /** A gauge: the number of hints that a fallback server has not yet handed off. */
  record Hints(long value) implements PrimaryBackupFact, Level {
    @Override
    public String level() {
      return "diverged";
    }

    @Override
    public boolean outlivesCrashes() {
      return true;
    }

    @Override
    public Optional<String> comparedAs() {
      return Optional.of("diverged");
    }
  }
}
