package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.MultiPaxosDiagnosticFact.HeededRival;
import dev.faultline.protocols.multipaxos.MultiPaxosDiagnosticFact.ReadByLateLease;
import dev.faultline.protocols.multipaxos.MultiPaxosDiagnosticFact.ReadsBegan;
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
import dev.faultline.protocols.replicated.LogEntryLabels;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Extracts {@link FactAssertion}s, pairs of subject and value, from Multi-Paxos facts, so that a
 * violation's explanation can show where servers disagree. Each method returns null for other
 * facts.
 */
final class MultiPaxosFactSummarizer {
  private MultiPaxosFactSummarizer() {}

  static @Nullable FactAssertion valueOfSlot(Fact fact, NodeId node) {
    return switch (fact) {
      case Proposed proposed -> ofSlot(proposed.slot(), LogEntryLabels.of(proposed.value()));
      case Accepted accepted -> ofSlot(accepted.slot(), LogEntryLabels.of(accepted.value()));
      case Chosen chosen -> ofSlot(chosen.slot(), LogEntryLabels.of(chosen.value()));
      case Executed executed -> ofSlot(executed.slot(), LogEntryLabels.of(executed.value()));
      default -> null;
    };
  }

  static @Nullable FactAssertion clientOfSlot(Fact fact, NodeId node) {
    return switch (fact) {
      case Chosen chosen -> ofSlot(chosen.slot(), LogEntryLabels.ofClient(chosen.value()));
      case Acknowledged told ->
          ofSlot(told.slot(), LogEntryLabels.of(told.session(), told.sequence()));
      default -> null;
    };
  }

  /**
   * Extracts the ballot under which a slot's value was accepted or chosen. An acceptor with a new
   * disk is marked, because it is a different member.
   */
  static @Nullable FactAssertion ballotOfSlot(Fact fact, NodeId node) {
    return switch (fact) {
      case Accepted accepted ->
          ofSlot(
              accepted.slot(),
              accepted.ballot() + (accepted.disk() == Member.FORMATTED ? "" : ", new disk"));
      case Chosen chosen -> ofSlot(chosen.slot(), chosen.ballot().toString());
      default -> null;
    };
  }

  static @Nullable FactAssertion valueOfBallot(Fact fact, NodeId node) {
    return switch (fact) {
      case Proposed proposed -> ofBallot(proposed.slot(), proposed.ballot(), proposed.value());
      case Accepted accepted -> ofBallot(accepted.slot(), accepted.ballot(), accepted.value());
      case Chosen chosen -> ofBallot(chosen.slot(), chosen.ballot(), chosen.value());
      default -> null;
    };
  }

  private static FactAssertion ofBallot(long slot, Ballot ballot, Command value) {
    return new FactAssertion("slot " + slot + " under ballot " + ballot, LogEntryLabels.of(value));
  }

  /** Extracts the slot that a ballot's leader proposes for, or starts at. */
  static @Nullable FactAssertion slotsOfBallot(Fact fact, NodeId node) {
    return switch (fact) {
      case BecameLeader elected ->
          new FactAssertion(ballot(elected.ballot()), slot(elected.firstSlot()));
      case Proposed proposed -> new FactAssertion(ballot(proposed.ballot()), slot(proposed.slot()));
      default -> null;
    };
  }

  /** Extracts the leader of a ballot, or a rival candidate that a server did not ignore. */
  static @Nullable FactAssertion leaderOfBallot(Fact fact, NodeId node) {
    return switch (fact) {
      case BecameLeader elected -> ofLeader(elected.ballot(), elected.ballot().server());
      case LostQuorum alone -> ofLeader(alone.ballot(), alone.ballot().server());
      case HeededRival heeded -> ofLeader(heeded.ballot(), heeded.candidate());
      default -> null;
    };
  }

  private static FactAssertion ofLeader(Ballot ballot, NodeId server) {
    return new FactAssertion(ballot(ballot), server.name());
  }

  static @Nullable FactAssertion ballotOfServer(Fact fact, NodeId node) {
    return switch (fact) {
      case Promised promised -> ofPromise(node, promised.ballot());
      case Accepted accepted -> ofPromise(node, accepted.ballot());
      case Recovered back -> ofPromise(node, back.promised());
      default -> null;
    };
  }

  private static FactAssertion ofPromise(NodeId node, Ballot ballot) {
    return new FactAssertion("the promise of " + node, ballot(ballot));
  }

  /** Extracts the slot that an acceptor accepted, or the last slot that it recovered. */
  static @Nullable FactAssertion slotsAccepted(Fact fact, NodeId node) {
    return switch (fact) {
      case Accepted accepted -> ofAccepted(node, accepted.slot());
      case Recovered back -> ofAccepted(node, back.lastSlot());
      default -> null;
    };
  }

  private static FactAssertion ofAccepted(NodeId node, long slot) {
    return new FactAssertion("what " + node + " accepted", slot(slot));
  }

  /** Extracts the slot that a server executed or proposes for. */
  static @Nullable FactAssertion slotsKnown(Fact fact, NodeId node) {
    return fact instanceof Proposed proposed
        ? ofKnown(node, proposed.slot())
        : slotsExecuted(fact, node);
  }

  static @Nullable FactAssertion slotsExecuted(Fact fact, NodeId node) {
    return switch (fact) {
      case Executed executed -> ofKnown(node, executed.slot());
      case InstalledSnapshot installed -> ofKnown(node, installed.slot());
      case Recovered back -> ofKnown(node, back.snapshot());
      default -> null;
    };
  }

  private static FactAssertion ofKnown(NodeId node, long slot) {
    return new FactAssertion("the slots of " + node, slot(slot));
  }

  static @Nullable FactAssertion changeOfMembers(Fact fact, NodeId node) {
    return switch (fact) {
      case Proposed(long slot, Ballot ballot, Configuration next) -> ofMembers(slot);
      case Executed(long slot, Configuration next) -> ofMembers(slot);
      default -> null;
    };
  }

  private static FactAssertion ofMembers(long slot) {
    return new FactAssertion("the members", slot(slot));
  }

  /**
   * Extracts the ballot of the leader that was elected or serves reads. Acknowledged writes are
   * left out, because there are thousands.
   */
  static @Nullable FactAssertion reads(Fact fact, NodeId node) {
    return switch (fact) {
      case BecameLeader elected -> ofReads(elected.ballot());
      case ReadsBegan reads -> ofReads(reads.ballot());
      case ReadByLease read -> ofReads(read.ballot());
      case ReadByLateLease read -> ofReads(read.ballot());
      default -> null;
    };
  }

  private static FactAssertion ofReads(Ballot ballot) {
    return new FactAssertion("who leads", ballot(ballot));
  }

  static @Nullable FactAssertion stateAfterSlot(Fact fact, NodeId node) {
    return switch (fact) {
      case TookSnapshot took -> ofSlot(took.slot(), LogEntryLabels.ofState(took.digest()));
      case InstalledSnapshot installed ->
          ofSlot(installed.slot(), LogEntryLabels.ofState(installed.digest()));
      default -> null;
    };
  }

  private static FactAssertion ofSlot(long slot, String value) {
    return new FactAssertion(slot(slot), value);
  }

  private static String slot(long slot) {
    return "slot " + slot;
  }

  private static String ballot(Ballot ballot) {
    return "ballot " + ballot;
  }
}
