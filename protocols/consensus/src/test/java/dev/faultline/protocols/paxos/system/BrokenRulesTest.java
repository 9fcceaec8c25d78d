package dev.faultline.protocols.paxos.system;

import dev.faultline.protocols.paxos.AcceptorState;
import dev.faultline.protocols.paxos.Ballot;
import dev.faultline.protocols.paxos.PaxosConfig;
import dev.faultline.protocols.paxos.PaxosRules;
import dev.faultline.protocols.paxos.Proposal;
import dev.faultline.protocols.paxos.Roles;
import dev.faultline.protocols.paxos.Storage;
import dev.faultline.protocols.quorum.Votes;
import dev.faultline.testkit.RandomFaultEnvironment;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Decisions that a bug can get wrong: broken, each is caught in a few short runs, in which correct
 * Paxos is clean.
 */
class BrokenRulesTest {
  private static void assertCaught(PaxosRules broken, String... checks) {
    RandomFaultEnvironment.brief(5, PaxosDeployment.DECISION)
        .late()
        .assertCaught(
            RandomFaultEnvironment.everything(),
            servers -> deploy(servers, broken),
            servers -> deploy(servers, new PaxosRules()),
            checks);
  }

  private static PaxosDeployment deploy(List<NodeId> servers, PaxosRules rules) {
    Roles roles = Roles.of(PaxosConfig.DEFAULT, servers);
    return new PaxosDeployment(PaxosConfig.DEFAULT, servers.size(), roles, rules);
  }

  @Test
  void answersBeforeItIsDurable() {
    assertCaught(
        new PaxosRules() {
          @Override
          protected void whenDurable(Storage storage, Runnable action) {
            action.run();
          }
        },
        "paxos/promises-grow");
  }

  @Test
  void promisingAnyBallotIsCaught() {
    assertCaught(
        new PaxosRules() {
          @Override
          protected boolean mayPromise(Ballot ballot, AcceptorState state) {
            return true;
          }
        },
        "paxos/promises-grow");
  }

  @Test
  void acceptingAnyBallotIsCaught() {
    assertCaught(
        new PaxosRules() {
          @Override
          protected boolean mayAccept(Ballot ballot, AcceptorState state) {
            return true;
          }
        },
        "paxos/promises-grow");
  }

  @Test
  void omittingTheAcceptedValueFromAPromiseIsCaught() {
    assertCaught(
        new PaxosRules() {
          @Override
          protected Optional<Proposal> tells(AcceptorState state) {
            return Optional.empty();
          }
        },
        "paxos/promises-grow");
  }

  @Test
  void countingOldPromisesIsCaught() {
    assertCaught(
        new PaxosRules() {
          @Override
          protected boolean countsPromise(Ballot promised, Ballot current) {
            return true;
          }
        },
        "paxos/highest-accepted");
  }

  @Test
  void decidingWithoutAQuorumIsCaught() {
    assertCaught(
        new PaxosRules() {
          @Override
          protected boolean decide(Votes votes) {
            return true;
          }
        },
        "paxos/highest-accepted");
  }

  @Test
  void acceptingWithoutPromisingIsCaught() {
    assertCaught(
        new PaxosRules() {
          @Override
          protected AcceptorState accept(AcceptorState state, Proposal proposal) {
            return new AcceptorState(state.promised(), Optional.of(proposal));
          }
        },
        "paxos/promises-grow");
  }

  @Test
  void preferringALowerBallotIsCaught() {
    assertCaught(
        new PaxosRules() {
          @Override
          protected Optional<Proposal> higher(Optional<Proposal> one, Optional<Proposal> other) {
            return one.or(() -> other);
          }
        },
        "paxos/highest-accepted");
  }
}
