package dev.faultline.protocols.multipaxos;

import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.trace.Candidacy;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Following;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.Membership;
import dev.faultline.values.NodeId;
import java.util.List;

/** The facts (trace events) that Multi-Paxos servers report. */
public sealed interface MultiPaxosFact extends Fact {
  /**
   * A server started and recovered its state from disk.
   *
   * @param disk its disk ID
   * @param snapshot the last slot that its snapshot covers
   * @param chosen the last slot that it knows to be chosen
   */
  record Recovered(long disk, Ballot promised, long snapshot, long chosen, long lastSlot)
      implements MultiPaxosFact {
    @Override
    public String describe() {
      String slots = lastSlot == 0 ? "" : ", with slots up to " + lastSlot;
      if (promised.round() > 0) {
        return "started with ballot " + promised + slots;
      }
      return disk == Member.FORMATTED ? "started" : "started with a blank disk";
    }

    /** Also matches the text that earlier Faultline builds stored, which omitted a blank disk. */
    @Override
    public boolean isDescribedBy(String words) {
      return words.equals(describe()) || (promised.round() == 0 && words.equals("started"));
    }
  }

  /**
   * A server halted because its disk lost a synced record, without which it could break a promise.
   *
   * @param position the record's position in the write-ahead log
   */
  record FoundDamage(long position) implements MultiPaxosFact {
    @Override
    public String describe() {
      return "found record " + position + " of its disk damaged";
    }
  }

  /** A leader or candidate stepped down. */
  record BecameFollower(Ballot ballot) implements MultiPaxosFact, Following {
    @Override
    public String describe() {
      return "became a follower of ballot " + ballot;
    }
  }

  /** A server became a candidate: it starts phase 1 with its own ballot. */
  record BecameCandidate(Ballot ballot) implements MultiPaxosFact, Candidacy {
    @Override
    public String describe() {
      return "stood for election with ballot " + ballot;
    }
  }

  /**
   * A quorum promised a candidate's ballot.
   *
   * @param firstSlot the first slot that the new leader proposes for
   */
  record BecameLeader(Ballot ballot, long firstSlot) implements MultiPaxosFact, Leadership {
    @Override
    public long term() {
      return ballot.round();
    }

    @Override
    public String role() {
      return "leads with ballot " + ballot;
    }

    @Override
    public String describe() {
      return "became leader with ballot " + ballot + ", from slot " + firstSlot + " on";
    }
  }

  /** An acceptor sent a promise, or a candidate counted its own promise toward its quorum. */
  record Promised(long disk, Ballot ballot) implements MultiPaxosFact {
    @Override
    public String describe() {
      return "promised to accept nothing below ballot " + ballot;
    }
  }

  /** A leader proposed a value. */
  record Proposed(long slot, Ballot ballot, Command value) implements MultiPaxosFact {
    @Override
    public String describe() {
      return "proposed for slot " + slot + " under ballot " + ballot + ": " + value.describe();
    }
  }

  /** An acceptor accepted a value, durably. */
  record Accepted(long disk, long slot, Ballot ballot, Command value) implements MultiPaxosFact {
    @Override
    public String describe() {
      return "accepted for slot " + slot + " under ballot " + ballot + ": " + value.describe();
    }
  }

  /** A leader knows that a quorum accepted its value. */
  record Chosen(long slot, Ballot ballot, Command value) implements MultiPaxosFact {
    @Override
    public String describe() {
      return "knows that slot " + slot + " is chosen: " + value.describe();
    }
  }

  /** A server applied a chosen value to its state machine. */
  record Executed(long slot, Command value) implements MultiPaxosFact {
    @Override
    public String describe() {
      return "executed slot " + slot + ": " + value.describe();
    }
  }

  /**
   * The newest configuration has taken effect on a server: it has learned all earlier slots, so it
   * no longer needs the old members.
   *
   * @param position the last slot of the previous configuration
   */
  record MembersGovern(long position, List<NodeId> members, int core)
      implements MultiPaxosFact, Membership {
    public MembersGovern {
      members = List.copyOf(members);
    }

    @Override
    public String describe() {
      return "knows all that earlier members decided; from slot "
          + (position + 1)
          + " on, only "
          + members
          + " do";
    }
  }

  /** A server took a snapshot and compacted the slots up to {@code slot}. */
  record TookSnapshot(long slot, long digest) implements MultiPaxosFact {
    @Override
    public String describe() {
      return "took a snapshot of the slots up to " + slot;
    }
  }

  /** A server installed another server's snapshot for slots that it lacked. */
  record InstalledSnapshot(long slot, long digest) implements MultiPaxosFact {
    @Override
    public String describe() {
      return "installed a snapshot of the slots up to " + slot;
    }
  }

  /**
   * A server learned that a new configuration was chosen. The old voters are needed until it takes
   * effect.
   *
   * @param position the slot in which it was chosen
   * @param from the slot at which it takes effect
   * @param members the old and the new voters
   */
  record MembersChosen(
      long position, long from, Configuration configuration, List<NodeId> members, int core)
      implements MultiPaxosFact, Membership {
    public MembersChosen {
      members = List.copyOf(members);
    }

    @Override
    public String describe() {
      return "learned that from slot " + from + " on, these decide: " + configuration.describe();
    }
  }

  /** A leader heard from no quorum for an election timeout. */
  record LostQuorum(Ballot ballot) implements MultiPaxosFact {
    @Override
    public String describe() {
      return "heard from no quorum as leader with ballot " + ballot;
    }
  }

  /** A leader served its first lease read under its ballot. */
  record ReadByLease(Ballot ballot) implements MultiPaxosFact {
    @Override
    public String describe() {
      return "as leader with ballot " + ballot + " answered reads by its lease";
    }
  }

  /** A leader acknowledged to a client that its write took effect in this slot. */
  record Acknowledged(Session session, long sequence, long slot) implements MultiPaxosFact {
    @Override
    public String describe() {
      return "acknowledged command " + sequence + " of " + session.client() + ", slot " + slot;
    }
  }
}
