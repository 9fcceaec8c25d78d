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

/**
 * Converts Multi-Paxos facts to {@link Claim}s. A claim is the value that a fact asserts for a
 * subject, such as a slot; the explanation of a violation shows where these values differ.
 */
final class MultiPaxosClaimExtractor {
  private MultiPaxosClaimExtractor() {}

  /** Returns the value that a fact says was proposed, accepted, chosen or executed in a slot. */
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

  /** Returns which client's command a fact says is in a slot. */
  static Optional<Claim> clientOfSlot(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case Chosen chosen -> ofSlot(chosen.slot(), Labels.ofClient(chosen.value()));
          case Acknowledged told -> ofSlot(told.slot(), Labels.of(told.session(), told.sequence()));
          default -> null;
        });
  }

  /**
   * Returns the ballot under which a fact says a slot's value was accepted or chosen. The claim
   * notes if the acceptor has a new disk, since it may then no longer be the same member.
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

  /** Returns the value that a fact reports for a pair of slot and ballot. */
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

  /**
   * Returns the slot for which a fact says the leader of a ballot proposes, or starts to propose.
   */
  static Optional<Claim> slotsOfBallot(Fact fact) {
    return Optional.ofNullable(
        switch (fact) {
          case BecameLeader elected ->
              new Claim(ballot(elected.ballot()), slot(elected.firstSlot()));
          case Proposed proposed -> new Claim(ballot(proposed.ballot()), slot(proposed.slot()));
          default -> null;
        });
  }

  /**
   * Returns the server that a fact names as the leader of a ballot, or as a rival candidate that
   * was not ignored.
   */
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

  /** Returns the ballot that a fact says the reporting server has promised. */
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

  /**
   * Returns the slot in which a fact says the reporting server accepted a value; after a restart,
   * its last such slot.
   */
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

  /**
   * Returns the slot that a fact says the reporting server has executed or proposes a value for.
   */
  static Optional<Claim> slotsKnown(Fact fact, NodeId node) {
    return fact instanceof Proposed proposed
        ? Optional.of(ofKnown(node, proposed.slot()))
        : slotsExecuted(fact, node);
  }

  /** Returns the last slot that a fact says the reporting server has executed. */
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

  /** Returns the slot in which a fact says a membership change was proposed or executed. */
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
   * Returns the ballot of the leader that a fact says was elected or serves reads. Acknowledged
   * writes yield no claim, because there are thousands.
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

  /** Returns the state hash that a fact reports for a snapshot at a slot. */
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
