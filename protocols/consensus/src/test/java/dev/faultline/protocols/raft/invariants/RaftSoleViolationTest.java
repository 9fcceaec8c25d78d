package dev.faultline.protocols.raft.invariants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.consensus.common.NearMissContract;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.RaftDiagnosticFact.HeededRival;
import dev.faultline.protocols.raft.RaftDiagnosticFact.KeptOwnEntry;
import dev.faultline.protocols.raft.RaftDiagnosticFact.LeftBehind;
import dev.faultline.protocols.raft.RaftDiagnosticFact.LeftUnanswered;
import dev.faultline.protocols.raft.RaftDiagnosticFact.ReadByLateLease;
import dev.faultline.protocols.raft.RaftDiagnosticFact.ReadsBegan;
import dev.faultline.protocols.raft.RaftFact.Acknowledged;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.Applied;
import dev.faultline.protocols.raft.RaftFact.BecameCandidate;
import dev.faultline.protocols.raft.RaftFact.BecameFollower;
import dev.faultline.protocols.raft.RaftFact.BecameLeader;
import dev.faultline.protocols.raft.RaftFact.BecamePreCandidate;
import dev.faultline.protocols.raft.RaftFact.CaughtUp;
import dev.faultline.protocols.raft.RaftFact.Committed;
import dev.faultline.protocols.raft.RaftFact.Configured;
import dev.faultline.protocols.raft.RaftFact.FoundBlankDisk;
import dev.faultline.protocols.raft.RaftFact.LostQuorum;
import dev.faultline.protocols.raft.RaftFact.Matched;
import dev.faultline.protocols.raft.RaftFact.ReadByLease;
import dev.faultline.protocols.raft.RaftFact.Recovered;
import dev.faultline.protocols.raft.RaftFact.SnapshotInstalled;
import dev.faultline.protocols.raft.RaftFact.SnapshotLoaded;
import dev.faultline.protocols.raft.RaftFact.SnapshotTaken;
import dev.faultline.protocols.raft.RaftFact.Truncated;
import dev.faultline.protocols.raft.RaftFact.Voted;
import dev.faultline.protocols.raft.system.RaftProtocol;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Member;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.testkit.AllInvariantsHarness;
import dev.faultline.trace.Fact;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The invariants of a cluster of three servers, with the rules of the paper that they check. */
class RaftSoleViolationTest extends NearMissContract {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId N3 = NodeId.of("n3");
  private static final NodeId N4 = NodeId.of("n4");
  private static final Session C1 = new Session(NodeId.of("c1"), 1);
  private static final Command NO_OP = new Command.NoOp();
  private static final Command WRITE = new Command.Write(C1, 1, "a");
  private static final Command NEXT_WRITE = new Command.Write(C1, 2, "b");
  private static final Configuration ALL = voters(1, 2, 3);
  private static final Configuration LEARNING = ALL.withLearners(List.of(Member.initial(N4)));
  private static final RaftConfig CONFIG =
      RaftConfig.DEFAULT.withSnapshots(10, 10).withLeases(Drift.parse("1%"));
  private static final long LEASE = CONFIG.elections().leases().length().toNanos();

  @Override
  protected String protocol() {
    return "raft";
  }

  @Override
  protected List<Invariant> invariants() {
    return new RaftProtocol().deploy(CONFIG, List.of(N1, N2, N3), Optional.empty()).invariants();
  }

  @Override
  protected List<Pair> pairs() {
    return Stream.of(elections(), logs(), commitRules(), membership(), clients())
        .flatMap(List::stream)
        .toList();
  }

  private static Configuration voters(int... numbers) {
    return Configuration.initial(IntStream.of(numbers).mapToObj(i -> NodeId.of("n" + i)).toList());
  }

  private static Configuration joint(Configuration from, Configuration to) {
    return from.jointWith(to.voters());
  }

  private static Recovered recovered(long term, long lastIndex, long lastTerm) {
    return new Recovered(term, Optional.empty(), lastIndex, lastTerm);
  }

  private static Appended entry(long index, Command command) {
    return new Appended(index, 1, index == 1 ? 0 : 1, command);
  }

  private static Committed counted(long index) {
    return new Committed(index, 1, 1, true);
  }

  private static Committed told(long index) {
    return new Committed(index, 1, 1, false);
  }

  private static AllInvariantsHarness campaigns(
      AllInvariantsHarness run, String candidate, long term, String... voters) {
    Voted vote = new Voted(term, NodeId.of(candidate));
    run.sees(candidate, new BecameCandidate(term), vote);
    for (String voter : voters) {
      run.sees(voter, new BecameFollower(term), vote);
    }
    return run;
  }

  /** Makes n1 the leader of term 1. */
  private static AllInvariantsHarness elects(AllInvariantsHarness run) {
    return campaigns(run, "n1", 1, "n2", "n3").sees("n1", new BecameLeader(1, 0, 0));
  }

  /** Copies an entry of n1 to these followers, which acknowledge it. */
  private static AllInvariantsHarness replicates(
      AllInvariantsHarness run, Appended entry, String... followers) {
    run.sees("n1", entry);
    if (entry.command() instanceof Configuration next) {
      run.sees("n1", new Configured(entry.index(), next));
    }
    for (String follower : followers) {
      run.sees(follower, entry)
          .sees("n1", new Matched(entry.term(), NodeId.of(follower), entry.index()));
    }
    return run;
  }

  /** Elects n1, which commits and applies these commands with the help of n2. */
  private static AllInvariantsHarness commits(AllInvariantsHarness run, Command... commands) {
    elects(run);
    for (int index = 1; index <= commands.length; index++) {
      Command command = commands[index - 1];
      replicates(run, entry(index, command), "n2")
          .sees("n1", counted(index), new Applied(index, 1, command));
    }
    return run;
  }

  private static List<Pair> elections() {
    return List.of(
        pair(
            "election-safety",
            "n1 was elected leader of term 1 twice",
            (run, bad) ->
                campaigns(elects(run), "n1", bad ? 1 : 2, "n2")
                    .sees("n1", new BecameLeader(bad ? 1 : 2, 0, 0))),
        // With one vote each, two majorities need two configurations.
        pair(
            "election-safety",
            "term 1 has two leaders, n1 and n3",
            (run, bad) -> {
              campaigns(run, "n1", 1, "n2").sees("n1", new BecameLeader(1, 0, 0));
              run.sees("n3", new Configured(1, voters(3)));
              campaigns(run, "n3", bad ? 1 : 2).sees("n3", new BecameLeader(bad ? 1 : 2, 0, 0));
            }),
        pair(
            "one-vote-per-term",
            "n2 voted for n1 and for n3 in term 1",
            (run, bad) -> elects(run).sees("n2", recovered(1, 0, 0), new Voted(1, bad ? N3 : N1))),
        pair(
            "elected-by-majority",
            "n1 became leader of term 2",
            (run, bad) ->
                campaigns(run, "n1", 2)
                    .sees("n2", new Voted(bad ? 1 : 2, N1))
                    .sees("n1", new BecameLeader(2, 0, 0))),
        pair(
            "elected-by-majority",
            "n1 became leader of term 3",
            (run, bad) ->
                campaigns(run, "n1", 2, "n2").sees("n1", new BecameLeader(bad ? 3 : 2, 0, 0))),
        // Half of the voters are no majority, and a stranger's vote does not count.
        pair(
            "elected-by-majority",
            "n1 became leader of term 1",
            (run, bad) -> {
              run.sees("n1", new Configured(1, voters(1, 2, 3, 4)));
              campaigns(run, "n1", 1, "n2", bad ? "n5" : "n4")
                  .sees("n1", new BecameLeader(1, 0, 0));
            }),
        // Joint consensus needs a majority of the outgoing voters too.
        pair(
            "elected-by-majority",
            "n1 became leader of term 1",
            (run, bad) -> {
              run.sees("n1", new Configured(1, joint(ALL, voters(1, 4, 5))));
              campaigns(run, "n1", 1, "n4", bad ? "n5" : "n2")
                  .sees("n1", new BecameLeader(1, 0, 0));
            }),
        // A crash loses a configuration that was not durable.
        pair(
            "elected-by-majority",
            "n1 became leader of term 1",
            (run, bad) -> {
              run.sees("n1", new Configured(1, voters(1)))
                  .sees(bad ? "n1" : "n2", recovered(0, 0, 0));
              campaigns(run, "n1", 1).sees("n1", new BecameLeader(1, 0, 0));
            }),
        pair(
            "term-grows",
            "the term of n2 went back from 3 to 2",
            (run, bad) -> run.sees("n2", new BecameFollower(3), new BecameCandidate(bad ? 2 : 3))),
        pair(
            "term-grows",
            "the term of n2 went back from 3 to 2",
            (run, bad) -> run.sees("n2", recovered(3, 0, 0), new BecameFollower(bad ? 2 : 3))),
        pair(
            "term-grows",
            "the term of n1 went back from 2 to 1",
            (run, bad) ->
                campaigns(run, "n1", 1, "n2")
                    .sees("n1", new BecameFollower(bad ? 2 : 1), new BecameLeader(1, 0, 0))),
        pair(
            "term-grows",
            "the term of n2 went back from 1 to 0",
            (run, bad) ->
                elects(run).sees("n2", new BecameFollower(5), recovered(bad ? 0 : 1, 0, 0))),
        pair(
            "term-grows",
            "the term of n1 went back from 1 to 0",
            (run, bad) -> {
              run.sees("n2", new Voted(1, N1)).sees("n3", new Voted(1, N1));
              run.sees("n1", new BecameLeader(1, 0, 0), recovered(bad ? 0 : 1, 0, 0));
            }),
        pair(
            "term-grows",
            "the term of n2 went back from 1 to 0",
            (run, bad) ->
                elects(run)
                    .sees(bad ? "n3" : "n2", new FoundBlankDisk(7))
                    .sees("n2", recovered(0, 0, 0))),
        pair(
            "leaders-heeded",
            "n2 supports the candidate n3",
            (run, bad) -> elects(run).sees("n2", new HeededRival(1, N3, !bad))),
        pair(
            "leader-has-majority",
            "n1 stayed leader of term 1",
            (run, bad) -> elects(run).sees("n1", new LostQuorum(1), new LostQuorum(bad ? 1 : 2))));
  }

  private static List<Pair> logs() {
    return List.of(
        pair(
            "leader-completeness",
            "entry 1 of term 1 was committed, and the later leader n2",
            (run, bad) -> {
              commits(run, NO_OP).sees("n2", new Truncated(bad ? 1 : 2));
              campaigns(run, "n2", 2, "n3")
                  .sees("n2", new BecameLeader(2, bad ? 0 : 1, bad ? 0 : 1));
            }),
        pair(
            "leader-append-only",
            "n1 removed entries from 1 on",
            (run, bad) ->
                replicates(elects(run), entry(1, NO_OP))
                    .sees(bad ? "n2" : "n1", new BecameFollower(2))
                    .sees("n1", new Truncated(1))),
        pair(
            "log-matching",
            "the logs of n1 and n2 differ at or before entry 1",
            (run, bad) ->
                replicates(elects(run), entry(1, NO_OP)).sees("n2", entry(1, bad ? WRITE : NO_OP))),
        pair(
            "log-matching",
            "the logs of n1 and n3 differ at or before entry 1 of term 1",
            (run, bad) ->
                run.sees("n1", entry(1, NO_OP))
                    .sees("n2", new Appended(1, 2, 0, WRITE))
                    .sees("n3", entry(1, bad ? WRITE : NO_OP))),
        pair(
            "leader-completeness",
            "entry 1 of term 1 was committed, and the later leader n3",
            (run, bad) -> {
              commits(run, NO_OP).sees(bad ? "n4" : "n3", entry(1, NO_OP));
              campaigns(run, "n3", 2, "n2")
                  .sees("n3", new BecameLeader(2, bad ? 0 : 1, bad ? 0 : 1));
            }),
        pair(
            "leader-completeness",
            "entry 2 of term 1 was committed, and the later leader n2",
            (run, bad) -> {
              commits(run, NO_OP, WRITE).sees("n2", entry(3, NO_OP), new Truncated(bad ? 2 : 3));
              campaigns(run, "n2", 2, "n3").sees("n2", new BecameLeader(2, bad ? 1 : 2, 1));
            }),
        pair(
            "leader-completeness",
            "entry 2 of term 1 was committed, and the later leader n3",
            (run, bad) -> {
              commits(run, NO_OP, WRITE).sees("n3", new SnapshotInstalled(bad ? 1 : 2, 1, 7));
              campaigns(run, "n3", 2, "n2").sees("n3", new BecameLeader(2, bad ? 1 : 2, 1));
            }),
        // The commits of every earlier term count.
        pair(
            "leader-completeness",
            "entry 2 of term 2 was committed, and the later leader n3",
            (run, bad) -> {
              commits(run, NO_OP).sees("n3", entry(1, NO_OP));
              Appended second = new Appended(2, 2, 1, NO_OP);
              campaigns(run, "n1", 2, "n2").sees("n1", new BecameLeader(2, 1, 1));
              replicates(run, second, "n2").sees("n1", new Committed(2, 2, 2, true));
              run.sees(bad ? "n4" : "n3", second);
              campaigns(run, "n3", 3, "n2")
                  .sees("n3", new BecameLeader(3, bad ? 1 : 2, bad ? 1 : 2));
            }),
        pair(
            "leader-completeness",
            "n2 discarded its entries 2 to 2",
            (run, bad) ->
                commits(run, NO_OP, WRITE).sees("n2", new SnapshotInstalled(bad ? 1 : 2, 1, 7))),
        pair(
            "state-machine-safety",
            "n1 and n2 applied different entries at index 1",
            (run, bad) -> commits(run, NO_OP).sees("n2", new Applied(1, bad ? 2 : 1, NO_OP))),
        pair(
            "state-machine-safety",
            "n2 applied entry 3 after entry 1",
            (run, bad) ->
                commits(run, NO_OP, NO_OP, NO_OP)
                    .sees("n2", new SnapshotLoaded(bad ? 1 : 2, 1, 7), new Applied(3, 1, NO_OP))),
        pair(
            "state-machine-safety",
            "n3 went back to a snapshot of entry 1 after it had applied entry 1",
            (run, bad) ->
                commits(run, NO_OP, WRITE)
                    .sees(
                        "n3", new Applied(1, 1, NO_OP), new SnapshotInstalled(bad ? 1 : 2, 1, 7))),
        pair(
            "snapshots-agree",
            "at index 1 differ between n1 and n3",
            (run, bad) ->
                commits(run, NO_OP)
                    .sees("n1", new SnapshotTaken(1, 1, 7))
                    .sees("n3", new SnapshotLoaded(1, 1, bad ? 8 : 7))),
        pair(
            "nobody-left",
            "sends no snapshot to n3, which needs the compacted entry 1",
            (run, bad) ->
                commits(run, NO_OP)
                    .sees("n1", bad ? new LeftBehind(1, N3, 1) : new SnapshotTaken(1, 1, 7))),
        pair(
            "nobody-left",
            "n2 does not inform n3, which is still in term 1, of the current term 2",
            (run, bad) ->
                run.sees("n2", bad ? new LeftUnanswered(2, N3, 1) : new BecameFollower(2))),
        pair(
            "nobody-left",
            "n2 keeps its entry 4 of term 1",
            (run, bad) ->
                run.sees("n2", bad ? new KeptOwnEntry(4, 1, 2) : new SnapshotInstalled(4, 2, 7))));
  }

  private static List<Pair> commitRules() {
    return List.of(
        pair(
            "commit-grows",
            "the commit index of n2 went from 2 to 1",
            (run, bad) ->
                commits(run, NO_OP, WRITE)
                    .sees("n2", told(2))
                    .sees(bad ? "n3" : "n2", recovered(1, 2, 1))
                    .sees("n2", told(1))),
        pair(
            "commit-own-term",
            "n1, leader of term 2, committed entry 1 of term 1",
            (run, bad) -> {
              replicates(elects(run), entry(1, NO_OP));
              campaigns(run, "n1", 2, "n2")
                  .sees("n1", new BecameLeader(2, 1, 1))
                  .sees("n2", entry(1, NO_OP));
              replicates(run, new Appended(2, 2, 1, NO_OP), "n2")
                  .sees("n1", bad ? new Committed(1, 1, 2, true) : new Committed(2, 2, 2, true));
            }),
        pair(
            "match-grows",
            "lowered the match index of n2 from 2 to 1",
            (run, bad) ->
                commits(run, NO_OP, WRITE)
                    .sees("n3", entry(1, NO_OP))
                    .sees("n1", new Matched(1, bad ? N2 : N3, 1))),
        // The match index starts anew only for a follower that leaves and rejoins.
        pair(
            "match-grows",
            "from 1, and raised it to 1 again",
            (run, bad) ->
                commits(run, NO_OP)
                    .sees(
                        "n1",
                        new Configured(2, bad ? voters(1, 2) : voters(1, 3)),
                        new Configured(3, ALL),
                        new Matched(1, N2, 1))),
        pair(
            "stored-by-majority",
            "committed entry 2, which no majority has confirmed",
            (run, bad) ->
                replicates(
                        commits(run, NO_OP),
                        entry(2, WRITE),
                        bad ? new String[0] : new String[] {"n3"})
                    .sees("n1", counted(2))),
        pair(
            "stored-by-majority",
            "counts n2 as a replica of entry 2, but that follower is in term 1 with last index 1",
            (run, bad) ->
                commits(run, NO_OP)
                    .sees("n2", entry(2, WRITE), entry(3, NO_OP), new Truncated(bad ? 2 : 3))
                    .sees("n1", entry(2, WRITE), new Matched(1, N2, 2))),
        // A follower enters the leader's term before it acknowledges an entry.
        pair(
            "stored-by-majority",
            "counts n3 as a replica of entry 1, but that follower is in term 1",
            (run, bad) -> {
              campaigns(elects(run), "n1", 2, "n2").sees("n1", new BecameLeader(2, 0, 0));
              run.sees("n3", recovered(bad ? 1 : 2, 0, 0));
              replicates(run, new Appended(1, 2, 0, NO_OP), "n3");
            }),
        // A newer leader may have replaced the entry since the follower acknowledged it.
        pair(
            "stored-by-majority",
            "counts n3 as a replica of entry 1",
            (run, bad) ->
                commits(run, NO_OP)
                    .sees("n3", new BecameFollower(bad ? 1 : 2))
                    .sees("n1", new Matched(1, N3, 1))),
        // The acknowledgement may have been sent before the disk was lost.
        pair(
            "stored-by-majority",
            "counts n3 as a replica of entry 1",
            (run, bad) ->
                commits(run, NO_OP)
                    .sees(bad ? "n4" : "n3", new FoundBlankDisk(7), recovered(0, 0, 0))
                    .sees("n1", new Matched(1, N3, 1))),
        pair(
            "stored-by-majority",
            "n2 was counted as a replica of entry 2, but its last index after a restart is 1",
            (run, bad) -> commits(run, NO_OP, WRITE).sees("n2", recovered(1, bad ? 1 : 2, 1))),
        // The entries must survive every restart, not only the first.
        pair(
            "stored-by-majority",
            "n2 was counted as a replica of entry 2, but its last index after a restart is 1",
            (run, bad) ->
                commits(run, NO_OP, WRITE)
                    .sees("n2", recovered(1, 2, 1), recovered(1, bad ? 1 : 2, 1))),
        // A leader need not sync an entry that a majority of followers has.
        pair(
            "stored-by-majority",
            "n1 was counted as a replica of entry 1",
            (run, bad) ->
                replicates(elects(run), entry(1, NO_OP), "n2", bad ? "n4" : "n3")
                    .sees("n1", counted(1), recovered(1, 0, 0))),
        pair(
            "stored-by-majority",
            "counts n2 as a replica of entry 2",
            (run, bad) ->
                commits(run, NO_OP)
                    .sees("n2", entry(2, WRITE), recovered(1, bad ? 1 : 2, 1))
                    .sees("n1", entry(2, WRITE), new Matched(1, N2, 2))),
        // Acknowledgements of an earlier term do not count.
        pair(
            "stored-by-majority",
            "n1, leader of term 2, committed entry 1, which no majority",
            (run, bad) -> {
              replicates(elects(run), entry(1, NO_OP), "n2")
                  .sees("n1", new BecameFollower(1), new Truncated(1));
              campaigns(run, "n1", 2, "n3").sees("n1", new BecameLeader(2, 0, 0));
              replicates(run, new Appended(1, 2, 0, NO_OP), bad ? "n4" : "n3")
                  .sees("n1", new Committed(1, 2, 2, true));
            }),
        pair(
            "stored-by-majority",
            "committed entry 2, which no majority",
            (run, bad) ->
                replicates(
                        commits(run, NO_OP),
                        entry(2, joint(ALL, voters(1, 4, 5))),
                        "n4",
                        bad ? "n5" : "n2")
                    .sees("n1", counted(2))),
        // A leader that removes itself does not count its own log.
        pair(
            "stored-by-majority",
            "committed entry 2, which no majority",
            (run, bad) ->
                replicates(commits(run, NO_OP), entry(2, voters(2, 3)), "n2", bad ? "n4" : "n3")
                    .sees("n1", counted(2))),
        pair(
            "commit-follows-majority",
            "does not commit entry 2",
            (run, bad) ->
                replicates(commits(run, NO_OP), entry(2, WRITE), "n2", bad ? "n3" : "n4")
                    .sees("n1", entry(3, NO_OP))),
        pair(
            "commit-follows-majority",
            "does not commit entry 1",
            (run, bad) -> {
              replicates(elects(run), entry(1, NO_OP), "n2", "n3");
              run.sees(bad ? "n3" : "n1", recovered(1, 1, 1)).sees("n1", new Matched(1, N4, 1));
            }),
        pair(
            "commit-follows-majority",
            "does not commit entry 2",
            (run, bad) ->
                replicates(
                        commits(run, NO_OP),
                        entry(2, joint(ALL, voters(3, 4, 5))),
                        "n3",
                        "n4",
                        bad ? "n2" : "n5")
                    .sees("n1", entry(3, NO_OP))),
        pair(
            "commit-follows-majority",
            "does not commit entry 2",
            (run, bad) ->
                replicates(
                        commits(run, NO_OP),
                        entry(2, voters(1, 2, 3, 4)),
                        "n2",
                        "n3",
                        bad ? "n4" : "n5")
                    .sees("n1", entry(3, NO_OP))),
        // A member that leaves and rejoins has acknowledged nothing.
        pair(
            "commit-follows-majority",
            "does not commit entry 1",
            (run, bad) ->
                replicates(elects(run), entry(1, NO_OP), "n2", "n3")
                    .sees(
                        "n1",
                        new Configured(2, bad ? ALL : voters(1, 2)),
                        new Configured(3, ALL),
                        entry(2, NO_OP))));
  }

  private static List<Pair> membership() {
    return List.of(
        pair(
            "one-change-at-a-time",
            "before it has committed an entry of its term",
            (run, bad) ->
                replicates(bad ? elects(run) : commits(run, NO_OP), entry(bad ? 1 : 2, LEARNING))),
        pair(
            "one-change-at-a-time",
            "before the previous change is committed",
            (run, bad) ->
                replicates(commits(run, NO_OP), entry(2, LEARNING), "n2")
                    .sees(bad ? "n2" : "n1", bad ? told(1) : counted(2))
                    .sees("n1", entry(3, ALL))),
        pair(
            "one-change-at-a-time",
            "need not overlap",
            (run, bad) ->
                replicates(
                    commits(run, NO_OP), entry(2, bad ? voters(1, 2, 4) : voters(1, 2, 3, 4)))),
        pair(
            "one-change-at-a-time",
            "need not overlap",
            (run, bad) ->
                replicates(commits(run, NO_OP), entry(2, bad ? voters(1) : voters(1, 2)))),
        pair(
            "one-change-at-a-time",
            "need not overlap",
            (run, bad) ->
                replicates(
                    commits(run, NO_OP), entry(2, joint(bad ? voters(1, 2) : ALL, voters(4, 5))))),
        pair(
            "one-change-at-a-time",
            "need not overlap",
            (run, bad) ->
                replicates(
                    commits(run, NO_OP, joint(ALL, voters(1, 2))),
                    entry(3, bad ? ALL : voters(1, 2)))),
        pair(
            "one-change-at-a-time",
            "commits with a membership other than the latest",
            (run, bad) -> {
              commits(run, NO_OP)
                  .sees("n1", entry(2, LEARNING))
                  .sees(bad ? "n2" : "n1", new Configured(2, LEARNING));
              run.sees("n2", entry(2, LEARNING)).sees("n1", new Matched(1, N2, 2), counted(2));
            }),
        pair(
            "one-change-at-a-time",
            "commits with a membership other than the latest",
            (run, bad) -> {
              commits(run, NO_OP, LEARNING)
                  .sees("n1", entry(3, ALL))
                  .sees(bad ? "n2" : "n1", new Configured(3, ALL));
              run.sees("n2", entry(3, ALL)).sees("n1", new Matched(1, N2, 3), counted(3));
            }),
        pair(
            "one-change-at-a-time",
            "still appends entries after its removal",
            (run, bad) -> {
              replicates(commits(run, NO_OP), entry(2, voters(2, 3)), "n2", "n3")
                  .sees("n1", counted(2));
              run.sees(bad ? "n2" : "n1", new BecameFollower(1)).sees("n1", entry(3, NO_OP));
            }),
        pair(
            "voters-stand",
            "n3 campaigns in term 1, although it is not a voter",
            (run, bad) ->
                run.sees(
                    "n3",
                    new Configured(2, voters(1, 2)),
                    told(bad ? 2 : 1),
                    new BecamePreCandidate(1))),
        pair(
            "voters-stand",
            "n4 campaigns in term 1",
            (run, bad) ->
                run.sees("n4", new Configured(2, voters(1, 2, 3, 4)))
                    .sees(bad ? "n4" : "n3", recovered(0, 0, 0))
                    .sees("n4", new BecameCandidate(1))),
        // After a restart, a server no longer knows that its removal is committed.
        pair(
            "voters-stand",
            "n3 campaigns in term 1",
            (run, bad) ->
                run.sees("n3", new Configured(2, voters(1, 2)), told(2))
                    .sees(bad ? "n2" : "n3", recovered(0, 2, 1))
                    .sees("n3", new Configured(2, voters(1, 2)), new BecameCandidate(1))),
        // A configuration that was truncated gives no vote.
        pair(
            "voters-stand",
            "n4 campaigns in term 1",
            (run, bad) ->
                run.sees(
                    "n4",
                    new Configured(2, voters(1, 2, 3, 4)),
                    new Configured(bad ? 1 : 3, ALL),
                    new Configured(4, voters(1, 2)),
                    new BecameCandidate(1))),
        pair(
            "members-take-part",
            "n3 votes or accepts entries after losing its disk",
            (run, bad) ->
                replicates(
                        commits(run, NO_OP, voters(1, 2)).sees("n3", new FoundBlankDisk(7)),
                        entry(3, voters(1, 2).withLearners(List.of(new Member(N3, bad ? 8 : 7)))))
                    .sees("n3", entry(1, NO_OP))),
        pair(
            "members-from-log",
            "n3 still uses the membership of entry 3",
            (run, bad) ->
                run.sees(
                    "n3", new Configured(3, LEARNING), new SnapshotInstalled(bad ? 2 : 3, 2, 7))),
        pair(
            "members-from-log",
            "n3 still uses the membership of entry 3",
            (run, bad) ->
                run.sees("n3", new Configured(3, LEARNING))
                    .sees(bad ? "n2" : "n3", recovered(0, 0, 0))
                    .sees("n3", new SnapshotInstalled(2, 2, 7))),
        pair(
            "voters-caught-up",
            "its match index is only 1 of 2",
            (run, bad) ->
                commits(run, NO_OP, LEARNING)
                    .sees("n1", new Matched(1, N4, bad ? 1 : 2), new CaughtUp(1, N4))),
        pair(
            "voters-caught-up",
            "its match index is only 0 of 2",
            (run, bad) -> {
              commits(run, NO_OP, LEARNING).sees("n1", new Matched(1, N4, 2));
              campaigns(run, "n1", 2, "n2")
                  .sees(
                      "n1",
                      new BecameLeader(2, 2, 1),
                      new Matched(2, bad ? N2 : N4, 2),
                      new CaughtUp(2, N4));
            }),
        pair(
            "voters-caught-up",
            "its match index is only 2 of 3",
            (run, bad) ->
                replicates(commits(run, NO_OP, LEARNING), entry(3, LEARNING))
                    .sees("n1", new Matched(1, N4, bad ? 2 : 3), new CaughtUp(1, N4))));
  }

  private static List<Pair> clients() {
    return List.of(
        pair(
            "acknowledged-committed",
            "at index 2, but the commit index is only 1",
            (run, bad) ->
                replicates(commits(run, NO_OP), entry(2, WRITE), "n2")
                    .sees(
                        "n1",
                        bad ? told(2) : counted(2),
                        new Applied(2, 1, WRITE),
                        new Acknowledged(C1, 1, 2))),
        pair(
            "acknowledged-committed",
            "at index 2, but the commit index is only 1",
            (run, bad) ->
                replicates(commits(run, NO_OP), entry(2, WRITE), "n2")
                    .sees("n1", counted(2))
                    .sees(
                        bad ? "n2" : "n1",
                        bad ? new Applied(1, 1, NO_OP) : new Applied(2, 1, WRITE))
                    .sees("n1", new Acknowledged(C1, 1, 2))),
        pair(
            "acknowledged-committed",
            "where another command was applied",
            (run, bad) ->
                commits(run, WRITE, NEXT_WRITE).sees("n1", new Acknowledged(C1, 1, bad ? 2 : 1))),
        pair(
            "executed-once",
            "again at index 3, although it had taken effect at index 2",
            (run, bad) ->
                commits(run, WRITE, NEXT_WRITE, NEXT_WRITE)
                    .sees("n1", new Acknowledged(C1, 2, bad ? 3 : 2))),
        pair(
            "reads-current",
            "before it has committed an entry of its term",
            (run, bad) ->
                (bad ? elects(run) : commits(run, NO_OP)).sees("n1", new ReadsBegan(1, false))),
        pair(
            "reads-current",
            "without confirming its leadership",
            (run, bad) ->
                commits(run, NO_OP)
                    .sees(
                        "n1",
                        new Configured(2, joint(bad ? voters(1, 2) : voters(1), voters(1))),
                        new ReadsBegan(1, true))),
        pair(
            "reads-current",
            "without confirming its leadership",
            (run, bad) ->
                commits(run, NO_OP)
                    .sees("n1", new Configured(2, voters(1)))
                    .sees(bad ? "n1" : "n2", recovered(1, 1, 1))
                    .sees("n1", new ReadsBegan(1, true))),
        pair(
            "reads-current",
            "a lease that has expired",
            (run, bad) ->
                commits(run, NO_OP)
                    .sees("n1", new ReadByLateLease(1, bad ? LEASE : LEASE - 1, false))),
        pair(
            "reads-current",
            "has begun to transfer",
            (run, bad) -> commits(run, NO_OP).sees("n1", new ReadByLateLease(1, 0, bad))),
        pair(
            "reads-current",
            "a leader of a later term has been elected",
            (run, bad) ->
                campaigns(commits(run, NO_OP), "n2", 2, "n3")
                    .sees("n2", bad ? new BecameLeader(2, 1, 1) : new BecameFollower(2))
                    .sees("n1", new ReadByLease(1))),
        pair(
            "reads-current",
            "a leader of a later term has been elected",
            (run, bad) ->
                campaigns(commits(run, NO_OP), "n2", 2, "n3")
                    .sees("n2", bad ? new BecameLeader(2, 1, 1) : new BecameFollower(2))
                    .sees("n1", new ReadByLateLease(1, 0, false))));
  }

  List<Arguments> claims() {
    return List.of(
        arguments("election-safety", new Voted(3, N1), "term 3", "n1"),
        arguments("election-safety", new Recovered(3, Optional.of(N1), 0, 0), "term 3", "n1"),
        arguments("election-safety", recovered(1, 0, 0), "term 1", "no vote"),
        arguments("leader-has-majority", new LostQuorum(3), "term 3", "n2"),
        arguments("leader-completeness", new SnapshotInstalled(4, 2, 7), "entry 4", "term 2"),
        arguments("leader-completeness", new BecameLeader(3, 0, 0), "term 3", "n2"),
        arguments("state-machine-safety", new Appended(4, 2, 1, NO_OP), "entry 4", "no-op, term 2"),
        arguments("state-machine-safety", new SnapshotLoaded(4, 2, 7), "entry 4", "snapshot"),
        arguments("commit-follows-majority", new BecameLeader(3, 0, 0), "term 3", "empty"),
        arguments("commit-follows-majority", counted(4), "term 1", "up to 4"),
        arguments("stored-by-majority", new Truncated(4), "log of n2", "up to 3"),
        arguments("stored-by-majority", new FoundBlankDisk(7), "log of n2", "blank disk"),
        arguments("stored-by-majority", counted(4), "log of n2", "up to 4"),
        arguments("one-change-at-a-time", entry(4, ALL), "term 1", "term 1"),
        arguments("one-change-at-a-time", counted(4), "term 1", "term 1"),
        arguments("nobody-left", new LeftBehind(1, N3, 4), "log of n3", "up to 3"),
        arguments("nobody-left", new Matched(1, N3, 4), "log of n3", "up to 4"),
        arguments("nobody-left", entry(4, NO_OP), "entry 4", "term 1"),
        arguments("nobody-left", new SnapshotInstalled(4, 2, 7), "entry 4", "term 2"),
        arguments("nobody-left", new LeftUnanswered(2, N3, 1), "term of n3", "term 1"),
        arguments("voters-stand", new Configured(2, ALL), "vote of n2", "has a vote"),
        arguments("voters-stand", new Configured(2, voters(1, 3)), "vote of n2", "no vote"),
        arguments("executed-once", entry(4, WRITE), "command 1 of c1", "entry 4"));
  }

  @ParameterizedTest
  @MethodSource("claims")
  void aViolationIsExplainedByWhatEachFactClaims(
      String name, Fact fact, String subject, String value) {
    assertClaim(name, fact, subject, value);
  }

  @Test
  void aSystemThatEmbedsTheLogGetsAllInvariantsAndLetsThemBeIdle() {
    List<Invariant> inside =
        new RaftProtocol().deploy(CONFIG, List.of(N1, N2, N3), Optional.empty()).rulesInside();

    assertThat(inside)
        .allMatch(Invariant::mayBeIdle)
        .map(Invariant::name)
        .hasSameElementsAs(namesWithCases());
  }
}
