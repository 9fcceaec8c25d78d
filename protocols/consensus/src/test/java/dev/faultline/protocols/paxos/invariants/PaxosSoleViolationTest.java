package dev.faultline.protocols.paxos.invariants;

import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.consensus.common.NearMissContract;
import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosConfig;
import dev.faultline.protocols.paxos.PaxosFact.Issued;
import dev.faultline.protocols.paxos.PaxosFact.Learned;
import dev.faultline.protocols.paxos.PaxosFact.Promised;
import dev.faultline.protocols.paxos.PaxosFact.ProposalAccepted;
import dev.faultline.protocols.paxos.PaxosFact.Proposed;
import dev.faultline.protocols.paxos.PaxosFact.Started;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.protocols.paxos.system.PaxosProtocol;
import dev.faultline.protocols.quorum.Members;
import dev.faultline.protocols.quorum.Phase;
import dev.faultline.protocols.quorum.QuorumSystem;
import dev.faultline.testkit.AllInvariantsHarness;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The invariants of three servers with majority quorums. Paxos Made Simple derives agreement from
 * P2b, and P2b from P2c and intersecting quorums, so these three fail alone only if a premise does.
 */
class PaxosSoleViolationTest extends NearMissContract {
  private static final List<NodeId> SERVERS = Stream.of("n1", "n2", "n3").map(NodeId::of).toList();

  @Override
  protected String protocol() {
    return "paxos";
  }

  @Override
  protected List<Invariant> invariants() {
    return new PaxosProtocol().deploy(PaxosConfig.DEFAULT, SERVERS, Optional.empty()).invariants();
  }

  private static Ballot ballot(long round) {
    return new Ballot(round, SERVERS.getFirst(), 1);
  }

  private static Proposal proposal(long round, String value) {
    return new Proposal(ballot(round), value);
  }

  private static Promised promise(long round) {
    return new Promised("k", ballot(round), Optional.empty());
  }

  private static Promised promise(long round, long acceptedRound, String value) {
    return new Promised("k", ballot(round), Optional.of(proposal(acceptedRound, value)));
  }

  private static Learned told(long round, String value) {
    return new Learned("k", proposal(round, value), false);
  }

  private static AllInvariantsHarness issues(
      AllInvariantsHarness run, long round, String value, String... acceptors) {
    run.sees("n1", new Issued("k", proposal(round, value)));
    for (String acceptor : acceptors) {
      run.sees(acceptor, new ProposalAccepted("k", proposal(round, value)));
    }
    return run;
  }

  /** Clients propose a and b, and n1 and n2 promise the first ballot. */
  private static AllInvariantsHarness prepares(AllInvariantsHarness run) {
    return run.sees("n1", new Proposed("k", "a"), new Proposed("k", "b"), promise(1))
        .sees("n2", promise(1));
  }

  private static AllInvariantsHarness choosesA(AllInvariantsHarness run) {
    return issues(prepares(run), 1, "a", "n1", "n2");
  }

  @Override
  protected List<Pair> pairs() {
    return List.of(
        pair(
            "validity",
            "n1 used the value c for k",
            (run, bad) -> issues(prepares(run), 1, bad ? "c" : "b")),
        pair(
            "integrity",
            "n3 learned the chosen value of k a second time",
            (run, bad) ->
                choosesA(run)
                    .sees("n3", told(1, "a"))
                    .sees(bad ? "n2" : "n3", new Started(0))
                    .sees("n3", told(1, "a"))),
        pair(
            "one-value-per-ballot",
            "both proposed a value for k in ballot 1.n1",
            (run, bad) ->
                issues(
                    issues(prepares(run), 1, "a").sees("n1", promise(2)).sees("n2", promise(2)),
                    bad ? 1 : 2,
                    "b")),
        pair(
            "promises-grow",
            "n3 answered ballot 1.n1 after the higher ballot 2.n1",
            (run, bad) -> issues(prepares(run).sees("n3", promise(bad ? 2 : 1)), 1, "a", "n3")),
        pair(
            "promises-grow",
            "n3 answered ballot 1.n1 after the higher ballot 2.n1",
            (run, bad) -> run.sees("n3", promise(2), new Started(1), promise(bad ? 1 : 2))),
        pair(
            "promises-grow",
            "without reporting that it had accepted a",
            (run, bad) -> choosesA(run).sees("n2", bad ? promise(2) : promise(2, 1, "a"))),
        pair(
            "promises-grow",
            "without reporting that it had accepted a in ballot 2.n1",
            (run, bad) ->
                issues(
                        choosesA(run).sees("n2", promise(2, 1, "a")).sees("n3", promise(2)),
                        2,
                        "a",
                        "n2")
                    .sees("n2", promise(3, bad ? 1 : 2, "a"))),
        pair(
            "chosen-by-quorum",
            "which no quorum had accepted",
            (run, bad) ->
                issues(prepares(run), 1, "a", "n1", bad ? "n1" : "n3").sees("n3", told(1, "a"))),
        // A proposer may use any quorum of the acceptors that promised.
        pair(
            "highest-accepted",
            "n1 proposed k = b in ballot 2.n1",
            (run, bad) ->
                issues(
                    issues(prepares(run), 1, "a", "n1")
                        .sees("n1", promise(2, 1, "a"))
                        .sees("n2", promise(2))
                        .sees(bad ? "n2" : "n3", promise(2)),
                    2,
                    "b")),
        pair(
            "highest-accepted",
            "n1 proposed k = a in ballot 3.n1",
            (run, bad) -> {
              issues(prepares(run), 1, "a", "n1").sees("n2", promise(2)).sees("n3", promise(2));
              issues(run, 2, "b", "n2")
                  .sees("n1", promise(3, 1, "a"))
                  .sees("n2", promise(3, 2, "b"));
              issues(run, 3, bad ? "a" : "b");
            }),
        pair(
            "chosen-stays",
            "but b in ballot 2.n1 was proposed",
            (run, bad) ->
                issues(
                    choosesA(run).sees("n2", promise(2, 1, "a")).sees("n3", promise(2)),
                    2,
                    bad ? "b" : "a"),
            "highest-accepted"),
        // An acceptor reports the right ballot, but another value.
        pair(
            "chosen-stays",
            "but b in ballot 2.n1 was proposed",
            (run, bad) -> {
              String value = bad ? "b" : "a";
              choosesA(run).sees("n2", promise(2, 1, value)).sees("n3", promise(2));
              issues(run, 2, value);
            }),
        // Acceptors accept a proposal that no proposer has issued.
        pair(
            "agreement",
            "is a, but n3 learned that it is b",
            (run, bad) -> {
              String value = bad ? "b" : "a";
              ProposalAccepted accepted = new ProposalAccepted("k", proposal(2, value));
              choosesA(run).sees("n2", told(1, "a"), accepted).sees("n3", accepted, told(2, value));
            }),
        pair(
            "agreement",
            "is a, but n3 learned that it is b",
            (run, bad) ->
                choosesA(run).sees("n2", told(1, "a")).sees("n3", told(1, bad ? "b" : "a")),
            "chosen-by-quorum"),
        pair(
            "quorums-intersect",
            "n1 and n3 used disjoint quorums for k",
            (run, bad) ->
                issues(prepares(run), 1, "a", "n3", bad ? "n3" : "n2")
                    .sees("n3", new Learned("k", proposal(1, "a"), true)),
            "chosen-by-quorum"));
  }

  /** A faulty quorum system, in which a single member is a quorum. */
  private record AnyMember(Members members) implements QuorumSystem {
    @Override
    public boolean isQuorum(Phase phase, long voters) {
      return voters != 0;
    }

    @Override
    public int leastSize(Phase phase) {
      return 1;
    }

    @Override
    public int survives() {
      return members.size() - 1;
    }
  }

  @Test
  void onlyQuorumsIntersectDoesNotTrustTheQuorumSystem() {
    assertSoleViolation(
        PaxosInvariants.of(protocol(), new AnyMember(new Members(SERVERS))),
        new Case(
            "quorums-intersect",
            "n1 and n3 used disjoint quorums for k",
            run ->
                issues(prepares(run), 1, "a", "n3")
                    .sees("n3", new Learned("k", proposal(1, "a"), true))));
  }

  List<Arguments> claims() {
    return List.of(
        arguments("agreement", promise(2, 1, "a"), "k", "a"),
        arguments("validity", new Proposed("k", "a"), "k", "a"),
        arguments("one-value-per-ballot", told(2, "a"), "ballot 2.n1 of k", "a"),
        arguments(
            "chosen-by-quorum", new ProposalAccepted("k", proposal(2, "a")), "k", "ballot 2.n1"),
        arguments("promises-grow", promise(2), "what n2 accepted for k", "nothing (2.n1)"));
  }

  @ParameterizedTest
  @MethodSource("claims")
  void aViolationIsExplainedByWhatEachFactClaims(
      String name, Fact fact, String subject, String value) {
    assertClaim(name, fact, subject, value);
  }
}
