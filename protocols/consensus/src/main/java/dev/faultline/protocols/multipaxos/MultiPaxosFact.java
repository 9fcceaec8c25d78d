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

/** What servers report. The reporting server is known to every reader and not repeated here. */
public sealed interface MultiPaxosFact extends Fact {
  /**
   * A server started a life with what its disk had kept.
   *
   * @param disk the number of its disk
   * @param snapshot up to here a snapshot stands for the slots
   * @param chosen up to here it knows what was chosen
   */
  record Recovered(long disk, Ballot promised, long snapshot, long chosen, long lastSlot)
      implements MultiPaxosFact {
    @Override
    public String inWords() {
      String slots = lastSlot == 0 ? "" : ", with slots up to " + lastSlot;
      if (promised.round() > 0) {
        return "started with ballot " + promised + slots;
      }
      return disk == Member.FORMATTED ? "started" : "started with a blank disk";
    }

    /** Failures stored by early builds say nothing of a blank disk. */
    @Override
    public boolean isToldBy(String words) {
      return words.equals(inWords()) || (promised.round() == 0 && words.equals("started"));
    }
  }

  /**
   * A server found that its disk lost a record which a sync had covered. It takes no further part:
   * to go on without it could break a promise that the server gave.
   *
   * @param position of the record in the server's write-ahead log
   */
  record FoundDamage(long position) implements MultiPaxosFact {
    @Override
    public String inWords() {
      return "found record " + position + " of its disk damaged";
    }
  }

  /** A server gave up leading, or standing for election. */
  record BecameFollower(Ballot ballot) implements MultiPaxosFact, Following {
    @Override
    public String inWords() {
      return "became a follower of ballot " + ballot;
    }
  }

  /** A server stood for election: phase 1 under a ballot of its own. */
  record BecameCandidate(Ballot ballot) implements MultiPaxosFact, Candidacy {
    @Override
    public String inWords() {
      return "stood for election with ballot " + ballot;
    }
  }

  /**
   * A quorum made the promise of a server's ballot.
   *
   * @param firstSlot from here on it proposes
   */
  record BecameLeader(Ballot ballot, long firstSlot) implements MultiPaxosFact, Leadership {
    @Override
    public long term() {
      return ballot.round();
    }

    @Override
    public String inWords() {
      return "became leader with ballot " + ballot + ", from slot " + firstSlot + " on";
    }
  }

  /** An acceptor's promise left it; a candidate's own counts from here too. */
  record Promised(long disk, Ballot ballot) implements MultiPaxosFact {
    @Override
    public String inWords() {
      return "promised to accept nothing below ballot " + ballot;
    }
  }

  /** A leader proposed a value. */
  record Proposed(long slot, Ballot ballot, Command value) implements MultiPaxosFact {
    @Override
    public String inWords() {
      return "proposed for slot " + slot + " under ballot " + ballot + ": " + value.inWords();
    }
  }

  /** An acceptor accepted a value, durably. */
  record Accepted(long disk, long slot, Ballot ballot, Command value) implements MultiPaxosFact {
    @Override
    public String inWords() {
      return "accepted for slot " + slot + " under ballot " + ballot + ": " + value.inWords();
    }
  }

  /** A leader knows that a quorum accepted its value. */
  record Chosen(long slot, Ballot ballot, Command value) implements MultiPaxosFact {
    @Override
    public String inWords() {
      return "knows that slot " + slot + " is chosen: " + value.inWords();
    }
  }

  /** A server gave what was chosen to its state machine. */
  record Executed(long slot, Command value) implements MultiPaxosFact {
    @Override
    public String inWords() {
      return "executed slot " + slot + ": " + value.inWords();
    }
  }

  /**
   * A server knows everything that was chosen before the newest members decide: the earlier ones
   * are needed no more.
   *
   * @param position the last slot before
   */
  record MembersGovern(long position, List<NodeId> members, int core)
      implements MultiPaxosFact, Membership {
    public MembersGovern {
      members = List.copyOf(members);
    }

    @Override
    public String inWords() {
      return "knows all that earlier members decided; from slot "
          + (position + 1)
          + " on, only "
          + members
          + " do";
    }
  }

  /** A server put a snapshot in the place of the slots up to one. */
  record TookSnapshot(long slot, long digest) implements MultiPaxosFact {
    @Override
    public String inWords() {
      return "took a snapshot of the slots up to " + slot;
    }
  }

  /** A server took over another's snapshot for slots that it lacked. */
  record InstalledSnapshot(long slot, long digest) implements MultiPaxosFact {
    @Override
    public String inWords() {
      return "installed a snapshot of the slots up to " + slot;
    }
  }

  /**
   * A server learned who decides from a slot on. Until then, those who decided before are needed
   * too.
   *
   * @param position the slot in which they were chosen
   * @param from the first slot that they decide on
   * @param members all that decide on slots which are not known to be chosen yet
   */
  record MembersChosen(
      long position, long from, Configuration configuration, List<NodeId> members, int core)
      implements MultiPaxosFact, Membership {
    public MembersChosen {
      members = List.copyOf(members);
    }

    @Override
    public String inWords() {
      return "learned that from slot " + from + " on, these decide: " + configuration.inWords();
    }
  }

  /** A leader heard from no quorum for an election timeout. */
  record LostQuorum(Ballot ballot) implements MultiPaxosFact {
    @Override
    public String inWords() {
      return "heard from no quorum as leader with ballot " + ballot;
    }
  }

  /** A leader answered reads by its lease, for the first time under its ballot. */
  record ReadByLease(Ballot ballot) implements MultiPaxosFact {
    @Override
    public String inWords() {
      return "as leader with ballot " + ballot + " answered reads by its lease";
    }
  }

  /** A leader told a client that its write took effect, in this slot. */
  record Acknowledged(Session session, long sequence, long slot) implements MultiPaxosFact {
    @Override
    public String inWords() {
      return "acknowledged command " + sequence + " of " + session.client() + ", slot " + slot;
    }
  }
}
