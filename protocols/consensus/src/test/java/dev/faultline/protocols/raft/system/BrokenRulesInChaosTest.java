package dev.faultline.protocols.raft.system;

import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.raft.RaftRules;
import dev.faultline.protocols.replicated.SessionRules;
import dev.faultline.testkit.RandomFaultEnvironment;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * Decisions that only matter when much happens at once: broken, each is caught in a few short runs,
 * in which correct Raft is clean.
 */
class BrokenRulesInChaosTest {
  private static void assertCaught(
      UnaryOperator<RaftConfig> change, RaftRules broken, String... checks) {
    RaftConfig config = change.apply(RaftConfig.DEFAULT);
    RandomFaultEnvironment.brief(3, RaftDeployment.KV)
        .assertCaught(
            RandomFaultEnvironment.everything(),
            servers -> new RaftDeployment(config, servers, broken),
            servers -> new RaftDeployment(config, servers, new RaftRules()),
            checks);
  }

  @Test
  void newerTermsAreIgnored() {
    RaftRules broken =
        new RaftRules() {
          @Override
          protected boolean entersTerm(long heardTerm, long currentTerm) {
            return false;
          }
        };
    assertCaught(config -> config, broken, "liveness");
  }

  @Test
  void preVoteNeedsMoreThanItCanHave() {
    RaftRules broken =
        new RaftRules() {
          @Override
          protected boolean mayGrantPreVote(long candidateTerm, long currentTerm) {
            return candidateTerm > currentTerm;
          }
        };
    assertCaught(config -> config.withPreVote(true), broken, "liveness");
  }

  @Test
  void piecesOfSnapshotsInAnyOrder() {
    RaftRules broken =
        new RaftRules() {
          @Override
          protected boolean isNextPiece(long offset, long received) {
            return true;
          }
        };
    assertCaught(config -> config.withSnapshots(5, 1), broken, "raft/snapshots-agree");
  }

  @Test
  void snapshotStandsForTooMuch() {
    RaftRules broken =
        new RaftRules() {
          @Override
          protected long snapshotIndex(long lastApplied, long lastIndex) {
            return lastIndex;
          }
        };
    assertCaught(config -> config.withSnapshots(5, 1), broken, "exception");
  }

  @Test
  void followerAnswersBeforeItIsThere() {
    RaftRules broken =
        new RaftRules() {
          @Override
          protected boolean mayAnswerRead(long readIndex, long lastApplied) {
            return true;
          }
        };
    assertCaught(config -> config.withFollowerReads(true), broken, "linearizable");
  }

  @Test
  void snapshotsForgetSessions() {
    assertCaught(
        config -> config.withSnapshots(5, 10),
        with(
            new SessionRules() {
              @Override
              protected boolean keepsSessions() {
                return false;
              }
            }),
        "raft/snapshots-agree");
  }

  @Test
  void sessionExpiresAsSoonAsItIsOpened() {
    assertCaught(
        config -> config.withSessions(1),
        with(
            new SessionRules() {
              @Override
              protected boolean isOneTooMany(int sessions, int most) {
                return sessions >= most;
              }
            }),
        "liveness");
  }

  private static RaftRules with(SessionRules sessions) {
    return new RaftRules() {
      @Override
      protected SessionRules sessions() {
        return sessions;
      }
    };
  }
}
