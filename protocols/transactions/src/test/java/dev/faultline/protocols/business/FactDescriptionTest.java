package dev.faultline.protocols.business;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.faultline.protocols.business.BusinessFact.Asked;
import dev.faultline.protocols.business.BusinessFact.AskedToUndo;
import dev.faultline.protocols.business.BusinessFact.CannotUndo;
import dev.faultline.protocols.business.BusinessFact.CarriedOut;
import dev.faultline.protocols.business.BusinessFact.Count;
import dev.faultline.protocols.business.BusinessFact.Declined;
import dev.faultline.protocols.business.BusinessFact.Ended;
import dev.faultline.protocols.business.BusinessFact.FoundDamage;
import dev.faultline.protocols.business.BusinessFact.Gauge;
import dev.faultline.protocols.business.BusinessFact.Reconciled;
import dev.faultline.protocols.business.BusinessFact.Recorded;
import dev.faultline.protocols.business.BusinessFact.SetAside;
import dev.faultline.protocols.business.BusinessFact.Undone;
import dev.faultline.protocols.business.BusinessFact.UnmatchedEffect;
import dev.faultline.protocols.business.StepLedger.Shift;
import dev.faultline.protocols.choreography.ChoreographyFact.Backlog;
import dev.faultline.protocols.choreography.ChoreographyFact.Heard;
import dev.faultline.protocols.choreography.Event;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Violations and traces quote these descriptions, so they must state what their fact holds. */
class FactDescriptionTest {
  private static final Txid ID = new Txid(2, 3);
  private static final Optional<Shift> SHIFT = Optional.of(new Shift("cash", 5, 9, 4));

  static List<Arguments> facts() {
    return List.of(
        arguments(new FoundDamage(17), "record 17"),
        arguments(new Recorded(ID), "recorded.*T2.3"),
        arguments(new Asked(ID, "pay"), "to pay.*T2.3"),
        arguments(new AskedToUndo(ID, "pay"), "undo pay.*T2.3"),
        arguments(new CarriedOut(1, ID, "pay", SHIFT), "^did pay.*T2.3.*cash has 4"),
        arguments(new Declined(1, ID, "pay", SHIFT), "refused.*pay.*T2.3.*cash has 4"),
        arguments(new Undone(1, ID, "pay", SHIFT), "undid pay.*T2.3.*cash has 4"),
        arguments(new CannotUndo(1, ID, "pay", SHIFT), "not undo pay.*T2.3"),
        arguments(new UnmatchedEffect(1, ID, "pay", SHIFT, true), "pay.*T2.3 again.*cash has 4"),
        arguments(new UnmatchedEffect(1, ID, "pay", SHIFT, false), "pay.*T2.3 after"),
        arguments(new Reconciled(1, ID, "pay", SHIFT, true), "undid pay.*T2.3.*cash has 4"),
        arguments(new Reconciled(1, ID, "pay", Optional.empty(), false), "not undo pay.*T2.3"),
        arguments(new SetAside(ID, "pay"), "T2.3 aside.*pay"),
        arguments(new Ended(ID, true), "completed T2.3"),
        arguments(new Ended(ID, false), "undid.*T2.3"),
        arguments(new Count(Gauge.HALF_DONE, 6), "6 orders half done"),
        arguments(new StepTimedOut(ID, "pay"), "pay.*T2.3"),
        arguments(new Backlog(6), "6 events"),
        arguments(new Heard(new Event.Refused(ID, "pay")), "pay.*refused.*T2.3"),
        arguments(new Heard(new Event.Ended(ID, true)), "T2.3.*completed"),
        arguments(new Heard(new Event.Ended(ID, false)), "T2.3.*undone"));
  }

  @ParameterizedTest
  @MethodSource("facts")
  void aDescriptionNamesTheOrderTheStepAndTheOutcome(Fact fact, String pattern) {
    assertThat(fact.describe()).containsPattern(pattern);
  }

  @Test
  void gaugesHaveTheNamesThatScenariosUse() {
    assertThat(Gauge.values())
        .extracting(gauge -> new Count(gauge, 0).level())
        .containsOnly("inFlight", "completing", "compensating", "halfDone", "held", "unmatched");
    assertThat(new Backlog(0).level()).isEqualTo("backlog");
  }

  @ParameterizedTest
  @EnumSource
  void ordersOutliveCrashesAndOnlyUnfinishedEffectsAreCompared(Gauge gauge) {
    Count count = new Count(gauge, 1);

    assertThat(count.outlivesCrashes()).isTrue();
    assertThat(count.comparedAs().isPresent())
        .isEqualTo(gauge == Gauge.HALF_DONE || gauge == Gauge.UNMATCHED);
  }
}
