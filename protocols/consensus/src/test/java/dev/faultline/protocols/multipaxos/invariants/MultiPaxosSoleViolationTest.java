package dev.faultline.protocols.multipaxos.invariants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.consensus.common.NearMissContract;
import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.MultiPaxosConfig;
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
import dev.faultline.protocols.multipaxos.system.MultiPaxosProtocol;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.ReadMode;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.testkit.AllInvariantsHarness;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The invariants of a cluster of three servers with majority quorums and a window of two slots. */
class MultiPaxosSoleViolationTest extends NearMissContract {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId N3 = NodeId.of("n3");
  private static final Ballot FIRST = new Ballot(1, N1);
  private static final Ballot SECOND = new Ballot(2, N3);
  private static final Ballot THIRD = new Ballot(3, N1);
  private static final Session C1 = new Session(NodeId.of("c1"), 1);
  private static final Command NO_OP = new Command.NoOp();
  private static final Command A = new Command.Write(C1, 1, "a");
  private static final Command B = new Command.Write(C1, 2, "b");
  private static final Configuration ALONE = Configuration.initial(List.of(N1));
  private static final Configuration PAIR = Configuration.initial(List.of(N1, N2));
  private static final MultiPaxosConfig CONFIG =
      ConfigOverrides.with(
          ConfigOverrides.with(
              ConfigOverrides.with(MultiPaxosConfig.DEFAULT, "window", 2L), "snapshotEvery", 10L),
          "reads",
          ReadMode.LEASE);
  private static final long LEASE = CONFIG.elections().leases().length().toNanos();

  @Override
  protected String protocol() {
    return "multi-paxos";
  }

  @Override
  protected List<Invariant> invariants() {
    return new MultiPaxosProtocol()
        .deploy(CONFIG, List.of(N1, N2, N3), Optional.empty())
        .invariants();
  }

  @Override
  protected List<Pair> pairs() {
    return Stream.of(synod(), slots(), clients()).flatMap(List::stream).toList();
  }

  /** Elects the owner of a ballot, with its own promise and that of one other acceptor. */
  private static AllInvariantsHarness elects(
      AllInvariantsHarness run, Ballot ballot, long firstSlot, String other) {
    return run.sees(other, new Promised(0, ballot))
        .sees(ballot.server().name(), new Promised(0, ballot), new BecameLeader(ballot, firstSlot));
  }

  private static AllInvariantsHarness proposes(
      AllInvariantsHarness run, long slot, Ballot ballot, Command value, String... acceptors) {
    run.sees(ballot.server().name(), new Proposed(slot, ballot, value));
    for (String acceptor : acceptors) {
      run.sees(acceptor, new Accepted(0, slot, ballot, value));
    }
    return run;
  }

  /** Elects n1, which chooses and executes these values with the help of n2. */
  private static AllInvariantsHarness chooses(AllInvariantsHarness run, Command... values) {
    elects(run, FIRST, 1, "n2");
    for (int slot = 1; slot <= values.length; slot++) {
      Command value = values[slot - 1];
      proposes(run, slot, FIRST, value, "n1", "n2")
          .sees("n1", new Chosen(slot, FIRST, value), new Executed(slot, value));
    }
    return run;
  }

  private static List<Pair> synod() {
    return List.of(
        pair(
            "agreement",
            "n1 and n2 learned different values for slot 1",
            (run, bad) -> chooses(run, A).sees("n2", new Executed(1, bad ? B : A))),
        pair(
            "agreement",
            "n1 and n1 learned different values for slot 1",
            (run, bad) ->
                proposes(chooses(run), 1, FIRST, A, "n1", "n2")
                    .sees("n1", new Chosen(1, FIRST, A), new Executed(1, bad ? B : A))),
        pair(
            "validity",
            "n3 accepted a value for slot 1 in ballot 1.n1",
            (run, bad) -> chooses(run, A).sees("n3", new Accepted(0, 1, FIRST, bad ? B : A))),
        pair(
            "one-value-per-ballot",
            "two values were proposed for slot 1",
            (run, bad) -> proposes(chooses(run, A), 1, FIRST, bad ? B : A)),
        pair(
            "one-value-per-ballot",
            "which belongs to another server",
            (run, bad) -> chooses(run).sees(bad ? "n2" : "n1", new Proposed(1, FIRST, A))),
        pair(
            "promises-grow",
            "the promise of n2 went back from ballot 2.n3 to 1.n1",
            (run, bad) ->
                proposes(elects(chooses(run), SECOND, 1, "n2"), 1, FIRST, A, bad ? "n2" : "n1")),
        pair(
            "promises-grow",
            "the promise of n2 went back from ballot 1.n1",
            (run, bad) ->
                chooses(run).sees("n2", new Recovered(bad ? 0 : 7, Ballot.NONE, 0, 0, 0))),
        pair(
            "promises-grow",
            "the promise of n2 went back from ballot 2.n3",
            (run, bad) ->
                run.sees(
                    "n2",
                    new Recovered(0, SECOND, 0, 0, 0),
                    new Promised(0, bad ? FIRST : SECOND))),
        // A server with a new disk is not the voter that it was.
        pair(
            "chosen-by-quorum",
            "considers slot 1 chosen",
            (run, bad) ->
                proposes(chooses(run), 1, FIRST, A, "n1")
                    .sees("n3", new Accepted(bad ? 7 : 0, 1, FIRST, A))
                    .sees("n1", new Chosen(1, FIRST, A))),
        pair(
            "chosen-by-quorum",
            "considers slot 3 chosen",
            (run, bad) ->
                proposes(chooses(run, PAIR, NO_OP), 3, FIRST, A, "n1", bad ? "n3" : "n2")
                    .sees("n1", new Chosen(3, FIRST, A))),
        // Majorities intersect, so one of two disjoint sets is no quorum.
        pair(
            "quorums-intersect",
            "n1 and n3 used disjoint quorums for slot 3",
            (run, bad) -> {
              chooses(run, NO_OP, NO_OP).sees("n3", new Executed(1, NO_OP), new Executed(2, NO_OP));
              proposes(run, 3, FIRST, A, "n1", bad ? "n1" : "n2")
                  .sees("n1", new Chosen(3, FIRST, A));
              proposes(elects(run, SECOND, 3, "n2"), 3, SECOND, A);
            },
            "chosen-by-quorum"),
        pair(
            "highest-accepted",
            "which only [n1] promised",
            (run, bad) -> proposes(elects(run, FIRST, 1, bad ? "n1" : "n2"), 1, FIRST, A)),
        pair(
            "highest-accepted",
            "slot 1 in ballot 2.n3 that is not the highest-ballot value",
            (run, bad) ->
                proposes(
                    elects(proposes(chooses(run), 1, FIRST, A, "n1"), SECOND, 1, bad ? "n1" : "n2"),
                    1,
                    SECOND,
                    B)),
        pair(
            "highest-accepted",
            "slot 1 in ballot 3.n1 that is not the highest-ballot value",
            (run, bad) -> {
              proposes(chooses(run), 1, FIRST, A, "n1");
              proposes(elects(run, SECOND, 1, "n2"), 1, SECOND, B, "n2");
              proposes(elects(run, THIRD, 1, "n2"), 1, THIRD, bad ? A : B);
            }),
        // The promise of a removed voter does not count.
        pair(
            "highest-accepted",
            "which only [n3, n1] promised",
            (run, bad) -> {
              chooses(run, PAIR, NO_OP).sees("n3", new Promised(0, THIRD));
              proposes(elects(run, THIRD, 3, bad ? "n3" : "n2"), 3, THIRD, A);
            }),
        // A leader that keeps its ballot needs the promises of a quorum of the new voters.
        pair(
            "highest-accepted",
            "which only [n2, n1] promised",
            (run, bad) -> {
              chooses(run, Configuration.initial(List.of(N1, N3)), NO_OP)
                  .sees(bad ? "n2" : "n3", new Promised(0, FIRST));
              proposes(run, 3, FIRST, A);
            }),
        pair(
            "accepted-kept",
            "n2 had accepted a value for slot 2, but recovered only the slots up to 1",
            (run, bad) ->
                chooses(run, A, B)
                    .sees(
                        "n2",
                        new Accepted(0, 1, FIRST, A),
                        new Recovered(0, FIRST, 0, 0, bad ? 1 : 2))));
  }

  private static List<Pair> slots() {
    return List.of(
        pair(
            "holes-are-filled",
            "left slot 1 empty",
            (run, bad) -> proposes(chooses(run), bad ? 2 : 1, FIRST, A)),
        pair(
            "holes-are-filled",
            "left slot 3 empty",
            (run, bad) ->
                proposes(
                    chooses(run).sees("n1", new InstalledSnapshot(2, 7)), bad ? 4 : 3, FIRST, A)),
        pair(
            "holes-are-filled",
            "left slot 2 empty",
            (run, bad) ->
                proposes(chooses(run).sees("n1", new Executed(1, NO_OP)), bad ? 3 : 2, FIRST, A)),
        pair(
            "execution-in-order",
            "n2 executed slot 2 after slot 0",
            (run, bad) ->
                chooses(run, A, B)
                    .sees("n2", new Recovered(0, FIRST, bad ? 0 : 1, 2, 2), new Executed(2, B))),
        pair(
            "execution-in-order",
            "n3 executed slot 2 after slot 2",
            (run, bad) ->
                chooses(run, A, B)
                    .sees("n3", new InstalledSnapshot(bad ? 2 : 1, 7), new Executed(2, B))),
        pair(
            "snapshots-agree",
            "the snapshots of n1 and n3 up to slot 1 differ",
            (run, bad) ->
                chooses(run, A)
                    .sees("n1", new TookSnapshot(1, 7))
                    .sees("n3", new InstalledSnapshot(1, bad ? 8 : 7))),
        pair(
            "deciders-known",
            "slot 4, although it knows the membership only up to slot 3",
            (run, bad) ->
                proposes(
                    elects(
                        run.sees("n1", new Recovered(0, Ballot.NONE, bad ? 1 : 2, 2, 2)),
                        FIRST,
                        4,
                        "n2"),
                    4,
                    FIRST,
                    A)),
        pair(
            "one-change-at-a-time",
            "in slot 2, before the change in slot 1 has taken effect",
            (run, bad) ->
                proposes(
                    bad ? chooses(run, PAIR) : chooses(run, PAIR, NO_OP),
                    bad ? 2 : 3,
                    FIRST,
                    ALONE)),
        pair(
            "one-change-at-a-time",
            "in slot 2, before the change in slot 1 has taken effect",
            (run, bad) ->
                proposes(proposes(chooses(run), 1, FIRST, PAIR), 2, FIRST, bad ? ALONE : NO_OP)),
        pair(
            "one-change-at-a-time",
            "n3 changes the membership in slot 2",
            (run, bad) ->
                proposes(
                    elects(chooses(run, PAIR).sees("n3", new Executed(1, PAIR)), SECOND, 2, "n2"),
                    2,
                    SECOND,
                    bad ? ALONE : NO_OP)),
        pair(
            "leaders-heeded",
            "n2 supports the candidate n3",
            (run, bad) ->
                chooses(run)
                    .sees("n2", bad ? new HeededRival(FIRST, N3) : new Promised(0, SECOND))),
        pair(
            "leader-has-quorum",
            "n1 stayed leader with ballot 1.n1",
            (run, bad) ->
                chooses(run)
                    .sees("n1", new LostQuorum(FIRST), new LostQuorum(bad ? FIRST : THIRD))));
  }

  private static List<Pair> clients() {
    return List.of(
        pair(
            "acknowledged-chosen",
            "in slot 2, where something else was chosen",
            (run, bad) -> chooses(run, A, B).sees("n1", new Acknowledged(C1, 1, bad ? 2 : 1))),
        pair(
            "acknowledged-chosen",
            "where something else was chosen",
            (run, bad) ->
                chooses(run, A)
                    .sees("n1", new Acknowledged(new Session(C1.client(), bad ? 2 : 1), 1, 1))),
        pair(
            "acknowledged-chosen",
            "in slot 1, where nothing was chosen",
            (run, bad) ->
                (bad ? chooses(run) : chooses(run, A)).sees("n1", new Acknowledged(C1, 1, 1))),
        pair(
            "executed-once",
            "again at index 2, although it had taken effect at index 1",
            (run, bad) -> chooses(run, A, A).sees("n1", new Acknowledged(C1, 1, bad ? 2 : 1))),
        pair(
            "reads-current",
            "as of slot 1, although slot 2 was already acknowledged",
            (run, bad) ->
                chooses(run, A, B)
                    .sees(
                        "n1",
                        new Acknowledged(C1, 2, 2),
                        new Acknowledged(C1, 1, 1),
                        new ReadsBegan(FIRST, bad ? 1 : 2, false))),
        // Only the leader with the highest ballot must know all acknowledged writes.
        pair(
            "reads-current",
            "although slot 1 was already acknowledged",
            (run, bad) ->
                elects(chooses(run, A).sees("n1", new Acknowledged(C1, 1, 1)), SECOND, 1, "n2")
                    .sees("n1", new BecameLeader(FIRST, 2))
                    .sees(bad ? "n3" : "n1", new ReadsBegan(bad ? SECOND : FIRST, 0, false))),
        // The sole voter needs no confirmation once its configuration is in effect.
        pair(
            "reads-current",
            "without confirming its leadership",
            (run, bad) ->
                chooses(run, ALONE, NO_OP).sees("n1", new ReadsBegan(FIRST, bad ? 1 : 2, true))),
        pair(
            "reads-current",
            "without confirming its leadership",
            (run, bad) ->
                chooses(run, ALONE, NO_OP)
                    .sees(
                        "n1",
                        new Recovered(bad ? 7 : 0, FIRST, 2, 2, 2),
                        new ReadsBegan(FIRST, 2, true))),
        pair(
            "reads-current",
            "a lease that has expired",
            (run, bad) ->
                chooses(run)
                    .sees("n1", new ReadByLateLease(FIRST, bad ? LEASE : LEASE - 1, false))),
        pair(
            "reads-current",
            "has begun to transfer",
            (run, bad) -> chooses(run).sees("n1", new ReadByLateLease(FIRST, 0, bad))),
        pair(
            "reads-current",
            "a higher ballot has chosen a slot",
            (run, bad) -> {
              elects(chooses(run, A), SECOND, 2, "n2").sees("n3", new Executed(1, A));
              proposes(run, 2, SECOND, B, "n2", "n3").sees("n3", new Chosen(2, SECOND, B));
              run.sees("n1", new Chosen(1, FIRST, A))
                  .sees(bad ? "n3" : "n1", new Executed(2, B))
                  .sees("n1", new ReadByLease(FIRST));
            }),
        pair(
            "reads-current",
            "a higher ballot has chosen a slot",
            (run, bad) -> {
              elects(chooses(run, A), SECOND, 2, "n2").sees("n3", new Executed(1, A));
              proposes(run, 2, SECOND, B, "n2", "n3").sees("n3", new Chosen(2, SECOND, B));
              run.sees("n1", new Chosen(1, FIRST, A))
                  .sees(bad ? "n3" : "n1", new InstalledSnapshot(2, 7))
                  .sees("n1", new ReadByLateLease(FIRST, 0, false));
            }));
  }

  @Test
  void aLeaderMayUseItsLeaseBeforeItHasExecutedWhatItChoseItself() {
    AllInvariantsHarness run = chooses(new AllInvariantsHarness(invariants()));
    proposes(run, 1, FIRST, A, "n1", "n2")
        .sees("n1", new Chosen(1, FIRST, A), new ReadByLease(FIRST));

    assertThat(run.violationsAtRest()).isEmpty();
  }

  List<Arguments> claims() {
    return List.of(
        arguments("chosen-by-quorum", new Accepted(0, 4, FIRST, A), "slot 4", "1.n1"),
        arguments("chosen-by-quorum", new Accepted(7, 4, FIRST, A), "slot 4", "1.n1, new disk"),
        arguments("holes-are-filled", new BecameLeader(FIRST, 4), "ballot 1.n1", "slot 4"),
        arguments("leaders-heeded", new HeededRival(FIRST, N3), "ballot 1.n1", "n3"),
        arguments("deciders-known", new InstalledSnapshot(4, 7), "slots of n2", "slot 4"),
        arguments("accepted-kept", new Recovered(0, FIRST, 1, 2, 4), "what n2 accepted", "slot 4"),
        arguments("executed-once", new Proposed(4, FIRST, A), "command 1 of c1", "slot 4"));
  }

  @ParameterizedTest
  @MethodSource("claims")
  void aViolationIsExplainedByWhatEachFactClaims(
      String name, Fact fact, String subject, String value) {
    assertClaim(name, fact, subject, value);
  }

  @Test
  void theInvariantsThatDetectABugBeforeItsConsequencesAreMarkedAsSuch() {
    assertThat(those(Invariant::seesCause))
        .containsOnly(
            "highest-accepted",
            "accepted-kept",
            "reads-current",
            "executed-once",
            "one-change-at-a-time",
            "deciders-known",
            "leaders-heeded",
            "leader-has-quorum");
  }
}
