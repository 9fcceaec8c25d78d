package dev.faultline.protocols.multipaxos.system;

import dev.faultline.protocols.multipaxos.Acceptance;
import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.Electorate.Tally;
import dev.faultline.protocols.multipaxos.MultiPaxosConfig;
import dev.faultline.protocols.multipaxos.MultiPaxosRules;
import dev.faultline.protocols.multipaxos.Storage;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.RandomFaultEnvironment;
import dev.faultline.values.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Decisions that a bug can get wrong: broken, each is caught in a few short runs, in which correct
 * Multi-Paxos is clean.
 */
class BrokenRulesTest {
  private static final MultiPaxosConfig USUAL = MultiPaxosConfig.DEFAULT;
  private static final MultiPaxosConfig CHECKING = ConfigOverrides.with(USUAL, "checkQuorum", true);

  private static void assertCaught(
      MultiPaxosConfig config, MultiPaxosRules broken, String... checks) {
    RandomFaultEnvironment world = RandomFaultEnvironment.brief(3, MultiPaxosDeployment.KV);
    assertCaught(world, RandomFaultEnvironment.everything(), config, broken, checks);
  }

  /** Leaders change all the time, and some messages arrive when they have long been overtaken. */
  private static void assertCaughtLate(
      MultiPaxosConfig config, MultiPaxosRules broken, String... checks) {
    RandomFaultEnvironment world = RandomFaultEnvironment.brief(3, MultiPaxosDeployment.KV).late();
    assertCaught(world, RandomFaultEnvironment.changingLeaders(), config, broken, checks);
  }

  /** The members change all the time. */
  private static void assertCaughtWhileMembersChange(
      MultiPaxosConfig config, MultiPaxosRules broken, String... checks) {
    RandomFaultEnvironment world =
        RandomFaultEnvironment.brief(3, MultiPaxosDeployment.KV).withSpares(3);
    assertCaught(world, RandomFaultEnvironment.changingMembers(), config, broken, checks);
  }

  private static void assertCaught(
      RandomFaultEnvironment world,
      RandomFaultEnvironment.Faults faults,
      MultiPaxosConfig config,
      MultiPaxosRules broken,
      String... checks) {
    world.assertCaught(
        faults,
        servers -> deploy(config, servers, broken),
        servers -> deploy(config, servers, new MultiPaxosRules()),
        checks);
  }

  private static MultiPaxosDeployment deploy(
      MultiPaxosConfig config, List<NodeId> servers, MultiPaxosRules rules) {
    return new MultiPaxosDeployment(config, servers, config.quorum().over(servers), rules);
  }

  @Test
  void answersBeforeItIsDurable() {
    assertCaught(
        USUAL,
        new MultiPaxosRules() {
          @Override
          protected void whenDurable(Storage storage, Runnable action) {
            action.run();
          }
        },
        "multi-paxos/accepted-kept");
  }

  @Test
  void aPromiseLostInARestartIsCaught() {
    assertCaught(
        USUAL,
        new MultiPaxosRules() {
          @Override
          protected Ballot recoverPromise(Ballot stored) {
            return Ballot.NONE;
          }
        },
        "multi-paxos/promises-grow");
  }

  @Test
  void ballotsSharedByServersAreCaught() {
    assertCaught(
        USUAL,
        new MultiPaxosRules() {
          @Override
          protected Ballot ballot(long round, NodeId server) {
            return new Ballot(round, NodeId.of("n1"));
          }
        },
        "multi-paxos/one-value-per-ballot");
  }

  @Test
  void promisingAnyBallotIsCaught() {
    assertCaughtLate(
        USUAL,
        new MultiPaxosRules() {
          @Override
          protected boolean mayPromise(Ballot promised, Ballot asked) {
            return true;
          }
        },
        "multi-paxos/promises-grow");
  }

  @Test
  void acceptingAnyBallotIsCaught() {
    assertCaught(
        USUAL,
        new MultiPaxosRules() {
          @Override
          protected boolean mayAccept(Ballot promised, Ballot proposed) {
            return true;
          }
        },
        "multi-paxos/promises-grow");
  }

  @Test
  void preferringALowerBallotIsCaught() {
    assertCaughtLate(
        USUAL,
        new MultiPaxosRules() {
          @Override
          protected Acceptance higher(@Nullable Acceptance known, Acceptance reported) {
            return known == null ? reported : known;
          }
        },
        "multi-paxos/highest-accepted");
  }

  @Test
  void hearsNothingWhereItIsChosen() {
    assertCaughtLate(
        ConfigOverrides.with(USUAL, "entriesPerAppend", 1L),
        new MultiPaxosRules() {
          @Override
          protected boolean tellsAccepted(long chosen, long slot) {
            return true;
          }
        },
        "multi-paxos/highest-accepted",
        "multi-paxos/reads-current");
  }

  @Test
  void ignoringAnAcceptedValueIsCaught() {
    assertCaught(
        USUAL,
        new MultiPaxosRules() {
          @Override
          protected Command valueToPropose(@Nullable Acceptance accepted) {
            return new Command.NoOp();
          }
        },
        "multi-paxos/highest-accepted");
  }

  @Test
  void decidingWithoutAQuorumIsCaught() {
    assertCaught(
        USUAL,
        new MultiPaxosRules() {
          @Override
          protected boolean decide(Tally tally) {
            return true;
          }
        },
        "multi-paxos/highest-accepted");
  }

  @Test
  void countingOldPromisesIsCaught() {
    assertCaughtLate(
        USUAL,
        new MultiPaxosRules() {
          @Override
          protected boolean countsPromise(Ballot promised, Ballot current) {
            return true;
          }
        },
        "multi-paxos/highest-accepted");
  }

  @Test
  void countingOldAcceptancesIsCaught() {
    assertCaughtLate(
        USUAL,
        new MultiPaxosRules() {
          @Override
          protected boolean counts(Ballot accepted, Ballot current) {
            return true;
          }
        },
        "multi-paxos/reads-current",
        "linearizable");
  }

  @Test
  void learnsInAnyOrder() {
    assertCaughtLate(
        USUAL,
        new MultiPaxosRules() {
          @Override
          protected boolean isNext(long slot, long chosen) {
            return true;
          }
        },
        "multi-paxos/execution-in-order");
  }

  @Test
  void takesItsValueForChosen() {
    assertCaught(
        USUAL,
        new MultiPaxosRules() {
          @Override
          protected boolean knowsValue(Ballot accepted, Ballot leaders) {
            return true;
          }
        },
        "multi-paxos/agreement");
  }

  @Test
  void readingBeforeRecoveryEndsIsCaught() {
    assertCaught(
        USUAL,
        new MultiPaxosRules() {
          @Override
          protected boolean knowsAcknowledged(long executed, long lastRecovered) {
            return true;
          }
        },
        "multi-paxos/reads-current");
  }

  @Test
  void readingWithoutConfirmedLeadershipIsCaught() {
    assertCaught(
        USUAL,
        new MultiPaxosRules() {
          @Override
          protected boolean isStillLeader(boolean quorumConfirmed) {
            return true;
          }
        },
        "multi-paxos/reads-current");
  }

  @Test
  void answersReadsBeforeItIsThere() {
    assertCaught(
        ConfigOverrides.with(USUAL, "followerReads", true),
        new MultiPaxosRules() {
          @Override
          protected boolean mayAnswerRead(long readSlot, long executed) {
            return true;
          }
        },
        "linearizable");
  }

  @Test
  void leadingWithoutAQuorumIsCaught() {
    assertCaught(
        CHECKING,
        new MultiPaxosRules() {
          @Override
          protected boolean mayStayLeader(boolean heardQuorum) {
            return true;
          }
        },
        "multi-paxos/leader-has-quorum");
  }

  @Test
  void supportingARivalOfALiveLeaderIsCaught() {
    assertCaught(
        CHECKING,
        new MultiPaxosRules() {
          @Override
          protected boolean ignoresCandidate(boolean hearsOther) {
            return false;
          }
        },
        "multi-paxos/leaders-heeded");
  }

  @Test
  void executingADuplicateIsCaught() {
    assertCaught(
        USUAL,
        new MultiPaxosRules() {
          @Override
          protected boolean isDuplicate(long lastExecuted, long sequence) {
            return false;
          }
        },
        "multi-paxos/executed-once");
  }

  @Test
  void changesMembersAtOnce() {
    assertCaughtWhileMembersChange(
        USUAL,
        new MultiPaxosRules() {
          @Override
          protected boolean mayReconfigure(boolean underWay) {
            return true;
          }
        },
        "multi-paxos/one-change-at-a-time");
  }

  @Test
  void proposesWithoutKnowingWhoDecides() {
    assertCaught(
        ConfigOverrides.with(USUAL, "window", 2L),
        new MultiPaxosRules() {
          @Override
          protected boolean isWithinWindow(long slot, long chosen, int window) {
            return true;
          }
        },
        "multi-paxos/deciders-known");
  }
}
