package dev.faultline.protocols.transactions.commitment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Coordinates;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Decided;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.DoubtLevel;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Finished;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.FoundDamage;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.InDoubt;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.LockLevel;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.Recorded;
import dev.faultline.protocols.transactions.commitment.CommitmentFact.VotedYes;
import dev.faultline.protocols.transactions.commitment.RequestFact.Answered;
import dev.faultline.protocols.transactions.commitment.RequestFact.Attempted;
import dev.faultline.protocols.twophase.LockFact;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class CommitmentFactTest {
  private static final Txid ID = new Txid(2, 3);
  private static final Session C1 = new Session(NodeId.of("c1"), 7);

  static List<Arguments> facts() {
    return List.of(
        arguments(new FoundDamage(17), "record 17"),
        arguments(new Coordinates(1), "coordinator$"),
        arguments(new Coordinates(4), "coordinator again.*4"),
        arguments(new VotedYes(ID), "voted.*commit T2.3"),
        arguments(new Recorded(ID), "recorded.*commit T2.3"),
        arguments(new Decided(ID, true, List.of()), "commit T2.3"),
        arguments(new Decided(ID, false, List.of()), "abort T2.3"),
        arguments(new Finished(ID, true, 0), "committed T2.3"),
        arguments(new Finished(ID, false, 0), "aborted T2.3"),
        arguments(new DoubtLevel(6), "doubt about 6"),
        arguments(new InDoubt(ID), "T2.3"),
        arguments(new Attempted(C1, 5, ID), "T2.3.*request 5 of c1"),
        arguments(new Answered(C1, 5, true), "request 5 succeeded"),
        arguments(new Answered(C1, 5, false), "request 5 failed"),
        arguments(new LockFact.Waits(ID), "T2.3 wait"),
        arguments(new LockFact.Acquired(ID), "granted T2.3"),
        arguments(new LockFact.Released(ID), "released.*T2.3"));
  }

  @ParameterizedTest
  @MethodSource("facts")
  void aDescriptionNamesTheTransactionAndTheOutcome(Fact fact, String pattern) {
    assertThat(fact.describe()).containsPattern(pattern);
  }

  static List<Arguments> reworded() {
    return List.of(
        arguments(new Coordinates(4), "coordinates, in its life 4"),
        arguments(new VotedYes(ID), "voted for T2.3"),
        arguments(new DoubtLevel(4), "is in doubt about 4"),
        arguments(new InDoubt(ID), "came back in doubt about T2.3"));
  }

  @ParameterizedTest
  @MethodSource("reworded")
  void storedScenariosMayQuoteAFactInItsFormerWords(Fact fact, String former) {
    assertThat(fact.isDescribedBy(former)).isTrue();
    assertThat(fact.isDescribedBy(fact.describe())).isTrue();
    assertThat(fact.isDescribedBy(former + "0")).isFalse();
  }

  @Test
  void gaugesAndTheRoleHaveTheNamesThatScenariosAndChartsUse() {
    assertThat(new DoubtLevel(0).level()).isEqualTo("inDoubt");
    assertThat(new LockLevel(0).level()).isEqualTo("locks");
    assertThat(new Coordinates(1).role()).isEqualTo("coordinates");
  }
}
