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

/** What servers and monitors report. */
public sealed interface PrimaryBackupFact extends Fact {
  /** A monitor takes a primary for failed, or a primary a backup. */
  record Suspected(NodeId suspect) implements PrimaryBackupFact, Detection {
    @Override
    public String inWords() {
      return "suspected " + suspect;
    }
  }

  /**
   * The server is primary from now on.
   *
   * @param base where its log ended
   * @param consulted whose logs it compared with its own; itself among them
   */
  record Promoted(int group, long epoch, Position base, List<NodeId> consulted)
      implements PrimaryBackupFact {
    public Promoted {
      consulted = List.copyOf(consulted);
    }

    @Override
    public String inWords() {
      return "became primary of epoch "
          + epoch
          + (base.index() == 0 ? "" : ", with a log up to " + base);
    }
  }

  /** The primary of the first group is the one that faults and charts call the leader. */
  record Leads(long term) implements PrimaryBackupFact, Leadership {
    @Override
    public String inWords() {
      return "led in epoch " + term;
    }
  }

  /** It is primary no more. */
  record SteppedDown(int group, long epoch) implements PrimaryBackupFact, Following {
    @Override
    public String inWords() {
      return "stepped down as primary of epoch " + epoch;
    }
  }

  /** A majority of monitors has noted who is in sync. */
  record InSync(int group, long epoch, List<NodeId> servers) implements PrimaryBackupFact {
    public InSync {
      servers = List.copyOf(servers);
    }

    @Override
    public String inWords() {
      return "had " + servers + " in sync";
    }
  }

  /**
   * A write that this primary executed is as safe as the mode asks. Until then nobody has seen its
   * effect.
   */
  record Executed(WriteId write, Position position) implements PrimaryBackupFact, Effectuation {
    @Override
    public long requestKey() {
      return write.hash();
    }

    @Override
    public String inWords() {
      return "executed " + write + " as " + position;
    }
  }

  /**
   * The primary said that a write is done, perhaps again.
   *
   * @param copies the servers in sync that it knows to have it; itself among them
   */
  record Acknowledged(WriteId write, long epoch, Position position, List<NodeId> copies)
      implements PrimaryBackupFact {
    public Acknowledged {
      copies = List.copyOf(copies);
    }

    @Override
    public String inWords() {
      return "acknowledged " + write + ", " + position;
    }
  }

  /** A backup gave up its log for a snapshot of the primary. */
  record Rewound(Position from, Position to) implements PrimaryBackupFact {
    @Override
    public String inWords() {
      return "replaced its log up to " + from + " by a snapshot up to " + to;
    }
  }

  /** A hash of the server's keys and values, within a heartbeat of each change. */
  record Holds(int group, Position end, long digest) implements PrimaryBackupFact {
    @Override
    public String inWords() {
      return "held the data up to " + end;
    }
  }

  /** A stand-in said that a write is done. */
  record Hinted(WriteId write) implements PrimaryBackupFact {
    @Override
    public String inWords() {
      return "stood in for " + write;
    }
  }

  /** The disk lost a record that it had synced; the server takes no further part. */
  record FoundDamage(long position) implements PrimaryBackupFact {}

  /** How many entries of a primary the slowest backup that could be promoted has not confirmed. */
  record Lag(int group, long value) implements PrimaryBackupFact, Level {
    @Override
    public String level() {
      return "lag";
    }

    @Override
    public String inWords() {
      return "measured a lag of " + value;
    }
  }

  /** 1 for a primary that can answer: the sum is the capacity that remains, in groups. */
  record ActiveGroups(long value) implements PrimaryBackupFact, Level {
    @Override
    public String level() {
      return "capacity";
    }
  }

  /** How many writes a stand-in has that their group may not. */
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
