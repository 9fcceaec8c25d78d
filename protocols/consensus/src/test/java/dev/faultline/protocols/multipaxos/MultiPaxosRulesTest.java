package dev.faultline.protocols.multipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.multipaxos.flawed.MultiPaxosFlaw;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The rules by which a leader takes over, and what P07 and P08 make of them. */
class MultiPaxosRulesTest {
  private static final MultiPaxosRules RULES = new MultiPaxosRules();
  private static final Ballot FIRST = new Ballot(1, NodeId.of("n1"));
  private static final Ballot SECOND = new Ballot(1, NodeId.of("n2"));
  private static final Ballot THIRD = new Ballot(2, NodeId.of("n1"));

  private static Acceptance accepted(Ballot ballot) {
    return new Acceptance(ballot, new Command.NoOp());
  }

  private static NavigableMap<Long, Acceptance> slots(long... slots) {
    NavigableMap<Long, Acceptance> map = new TreeMap<>();
    for (long slot : slots) {
      map.put(slot, accepted(FIRST));
    }
    return map;
  }

  @Test
  @DisplayName("an acceptor promises what is no lower than its promise, and accepts under it")
  void promises() {
    for (Ballot lower : List.of(Ballot.NONE, FIRST)) {
      assertThat(RULES.mayPromise(SECOND, lower)).isFalse();
      assertThat(RULES.mayAccept(SECOND, lower)).isFalse();
    }
    for (Ballot higher : List.of(SECOND, THIRD)) {
      assertThat(RULES.mayPromise(SECOND, higher)).isTrue();
      assertThat(RULES.mayAccept(SECOND, higher)).isTrue();
    }
  }

  @Test
  @DisplayName("of what was accepted in a slot, that of the highest ballot is proposed again")
  void highest() {
    assertThat(RULES.higher(null, accepted(FIRST))).isEqualTo(accepted(FIRST));
    assertThat(RULES.higher(accepted(FIRST), accepted(SECOND))).isEqualTo(accepted(SECOND));
    assertThat(RULES.higher(accepted(THIRD), accepted(SECOND))).isEqualTo(accepted(THIRD));
  }

  @Test
  @DisplayName("a promise tells nothing of the slots that its acceptor knew to be chosen")
  void tells() {
    assertThat(RULES.tellsAccepted(7, 7)).isFalse();
    assertThat(RULES.tellsAccepted(7, 8)).isTrue();
  }

  @Test
  @DisplayName("a leader answers reads once it executed every slot that somebody had accepted")
  void acknowledged() {
    assertThat(RULES.knowsAcknowledged(6, 7)).isFalse();
    assertThat(RULES.knowsAcknowledged(7, 7)).isTrue();
  }

  @Test
  @DisplayName("nobody helps to replace a leader that was heard, unless that leader wants it")
  void candidates() {
    assertThat(RULES.ignoresCandidate(false)).isFalse();
    assertThat(RULES.ignoresCandidate(true)).isTrue();
  }

  @Test
  @DisplayName("a leader's word tells the value that was accepted under the same ballot only")
  void onLeaderCommit() {
    assertThat(RULES.knowsValue(FIRST, FIRST)).isTrue();
    assertThat(RULES.knowsValue(FIRST, SECOND)).isFalse();
    assertThat(RULES.counts(FIRST, SECOND)).isFalse();
  }

  @Test
  @DisplayName("a leader proposes for each slot in turn; with P07 it leaves out the empty ones")
  void holes() {
    assertThat(RULES.nextSlot(3, slots(2, 5))).isEqualTo(3);
    assertThat(MultiPaxosFlaw.P07.rules().nextSlot(3, slots(2, 5))).isEqualTo(5);
    assertThat(MultiPaxosFlaw.P07.rules().nextSlot(6, slots(2, 5))).isEqualTo(6);
  }

  @Test
  @DisplayName("a message is for the member whose disk it names; with P08 any disk will do")
  void disks() {
    assertThat(RULES.isMeantFor(0, 4)).isFalse();
    assertThat(MultiPaxosFlaw.P08.rules().isMeantFor(0, 4)).isTrue();
  }

  @Test
  @DisplayName("members come once they are up to date, and go once others know what they decided")
  void members() {
    assertThat(RULES.mayJoin(false)).isFalse();
    assertThat(RULES.mayJoin(true)).isTrue();
    assertThat(RULES.mayRetire(false)).isFalse();
    assertThat(RULES.mayRetire(true)).isTrue();
  }

  @Test
  @DisplayName("who learns of a higher ballot leads no more")
  void higherBallot() {
    assertThat(RULES.givesWay(FIRST, SECOND)).isTrue();
    assertThat(RULES.givesWay(SECOND, FIRST)).isFalse();
  }

  @Test
  @DisplayName("what a later record vouches for is no torn end")
  void torn() {
    assertThat(RULES.isTorn(3, 3)).isTrue();
    assertThat(RULES.isTorn(3, 4)).isFalse();
  }
}
