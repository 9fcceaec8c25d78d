package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.Claim;
import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.MultiPaxosConduct.HeededRival;
import dev.faultline.protocols.multipaxos.MultiPaxosConduct.ReadByLateLease;
import dev.faultline.protocols.multipaxos.MultiPaxosConduct.ReadsBegan;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Accepted;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Acknowledged;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.BecameLeader;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Chosen;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.InstalledSnapshot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.LostQuorum;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Promised;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Proposed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.ReadByLease;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Recovered;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.TookSnapshot;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Labels;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** Maps Multi-Paxos facts to claims: the subjects and values that the invariants compare. */
final class MultiPaxosClaims {
  private MultiPaxosClaims() {}

  /** Claims the value of a slot, from its proposal to its execution. */
  static Optional<Claim> valueOfSlot(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case Proposed proposed -> ofSlot(proposed.slot(), Labels.of(proposed.value()));
          case Accepted accepted -> ofSlot(accepted.slot(), Labels.of(accepted.value()));
          case Chosen chosen -> ofSlot(chosen.slot(), Labels.of(chosen.value()));
          case Executed executed -> ofSlot(executed.slot(), Labels.of(executed.value()));
          default -> null;
        });
  }

  /** Claims which client's command a slot holds. */
  static Optional<Claim> clientOfSlot(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case Chosen chosen -> ofSlot(chosen.slot(), Labels.ofClient(chosen.value()));
          case Acknowledged told -> ofSlot(told.slot(), Labels.of(told.session(), told.sequence()));
          default -> null;
        });
  }

  /**
   * Claims the ballot under which a slot was accepted or chosen. It marks acceptors with a new
   * disk, which may no longer be the same member.
   */
  static Optional<Claim> ballotOfSlot(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case Accepted accepted ->
              ofSlot(
                  accepted.slot(),
                  accepted.ballot() + (accepted.disk() == Member.FORMATTED ? "" : ", new disk"));
          case Chosen chosen -> ofSlot(chosen.slot(), chosen.ballot().toString());
          default -> null;
        });
  }

  /** Claims the value for a slot and ballot. */
  static Optional<Claim> valueOfBallot(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case Proposed proposed -> ofBallot(proposed.slot(), proposed.ballot(), proposed.value());
          case Accepted accepted -> ofBallot(accepted.slot(), accepted.ballot(), accepted.value());
          case Chosen chosen -> ofBallot(chosen.slot(), chosen.ballot(), chosen.value());
          default -> null;
        });
  }

  private static Claim ofBallot(long slot, Ballot ballot, Command value) {
    return new Claim("slot " + slot + " under ballot " + ballot, Labels.of(value));
  }

  /** Claims the slots for which a ballot's leader proposes. */
  static Optional<Claim> slotsOfBallot(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case BecameLeader elected ->
              new Claim(ballot(elected.ballot()), slot(elected.firstSlot()));
          case Proposed proposed -> new Claim(ballot(proposed.ballot()), slot(proposed.slot()));
          default -> null;
        });
  }

  /** Claims the leader of a ballot, or the rival candidate that a server considered. */
  static Optional<Claim> leaderOfBallot(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case BecameLeader elected -> ofLeader(elected.ballot(), elected.ballot().server());
          case LostQuorum alone -> ofLeader(alone.ballot(), alone.ballot().server());
          case HeededRival heeded -> ofLeader(heeded.ballot(), heeded.candidate());
          default -> null;
        });
  }

  private static Claim ofLeader(Ballot ballot, NodeId server) {
    return new Claim(ballot(ballot), server.name());
  }

  /** Claims the ballot that a server has promised. */
  static Optional<Claim> ballotOfServer(Fact fact, NodeId node) {
    return Optional.ofNullable(
        switch (fact) {
          case Promised promised -> ofPromise(node, promised.ballot());
          case Accepted accepted -> ofPromise(node, accepted.ballot());
          case Recovered back -> ofPromise(node, back.promised());
          default -> null;
        });
  }

  private static Claim ofPromise(NodeId node, Ballot ballot) {
    return new Claim("the promise of " + node, ballot(ballot));
  }

  /** Claims the slots in which a server has accepted a value. */
  static Optional<Claim> slotsAccepted(Fact fact, NodeId node) {
    return Optional.ofNullable(
        switch (fact) {
          case Accepted accepted -> ofAccepted(node, accepted.slot());
          case Recovered back -> ofAccepted(node, back.lastSlot());
          default -> null;
        });
  }

  private static Claim ofAccepted(NodeId node, long slot) {
    return new Claim("what " + node + " accepted", slot(slot));
  }

  /** Claims the slot that a server has executed or proposes for. */
  static Optional<Claim> slotsKnown(Fact fact, NodeId node) {
    return fact instanceof Proposed proposed
        ? Optional.of(ofKnown(node, proposed.slot()))
        : slotsExecuted(fact, node);
  }

  /** Claims the last slot that a server has executed. */
  static Optional<Claim> slotsExecuted(Fact fact, NodeId node) {
    return Optional.ofNullable(
        switch (fact) {
          case Executed executed -> ofKnown(node, executed.slot());
          case InstalledSnapshot installed -> ofKnown(node, installed.slot());
          case Recovered back -> ofKnown(node, back.snapshot());
          default -> null;
        });
  }

  private static Claim ofKnown(NodeId node, long slot) {
    return new Claim("the slots of " + node, slot(slot));
  }

  /** Claims the slot of a membership change. */
  static Optional<Claim> changeOfMembers(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case Proposed(long slot, Ballot ballot, Configuration next) -> ofMembers(slot);
          case Executed(long slot, Configuration next) -> ofMembers(slot);
          default -> null;
        });
  }

  private static Claim ofMembers(long slot) {
    return new Claim("the members", slot(slot));
  }

  /**
   * Claims the ballot of each new leader and of each leader that serves reads. Acknowledged writes
   * are omitted because there are thousands.
   */
  static Optional<Claim> reads(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case BecameLeader elected -> ofReads(elected.ballot());
          case ReadsBegan reads -> ofReads(reads.ballot());
          case ReadByLease read -> ofReads(read.ballot());
          case ReadByLateLease read -> ofReads(read.ballot());
          default -> null;
        });
  }

  private static Claim ofReads(Ballot ballot) {
    return new Claim("who leads", ballot(ballot));
  }

  /** Claims the digest of a server's state after a slot. */
  static Optional<Claim> stateAfterSlot(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case TookSnapshot took -> ofSlot(took.slot(), Labels.ofState(took.digest()));
          case InstalledSnapshot installed ->
              ofSlot(installed.slot(), Labels.ofState(installed.digest()));
          default -> null;
        });
  }

  private static Claim ofSlot(long slot, String value) {
    return new Claim(slot(slot), value);
  }

  private static String slot(long slot) {
    return "slot " + slot;
  }

  private static String ballot(Ballot ballot) {
    return "ballot " + ballot;
  }
}
