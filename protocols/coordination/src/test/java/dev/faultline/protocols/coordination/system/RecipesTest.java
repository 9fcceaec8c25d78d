package dev.faultline.protocols.coordination.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.coordination.CoordinationFact.CameFirst;
import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.CoordinationFact.EntryDeleted;
import dev.faultline.protocols.coordination.CoordinationFact.PassedBarrier;
import dev.faultline.protocols.coordination.CoordinationFact.SessionLost;
import dev.faultline.protocols.coordination.service.DataTreeService;
import dev.faultline.protocols.coordination.service.TreeOperation.Await;
import dev.faultline.protocols.coordination.service.TreeOperation.Elect;
import dev.faultline.protocols.coordination.service.TreeOperation.Join;
import dev.faultline.protocols.coordination.service.TreeOperation.Leave;
import dev.faultline.protocols.logs.LogKind;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.SteppedSimulationFixture;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Recipes whose sessions end at awkward moments, on either log. */
class RecipesTest {
  private static final class TreeStory extends SteppedSimulationFixture<TreeStory> {
    private final LogKind log;

    TreeStory(LogKind log) {
      super(DataTreeService.NAME, 3);
      this.log = log;
    }

    @Override
    protected Deployment<?> system() {
      return new CoordinationProtocol()
          .deploy(
              ConfigOverrides.with(CoordinationConfig.DEFAULT, "log", log),
              servers(),
              Optional.empty());
    }

    /** How many ephemeral entries there are. */
    long ephemerals() {
      return facts(EntryCreated.class).stream().filter(made -> made.owner() != 0).count()
          - facts(EntryDeleted.class).stream().filter(gone -> gone.owner() != 0).count();
    }
  }

  private static Elect elect(long millis) {
    return new Elect("e", Duration.ofMillis(millis));
  }

  @ParameterizedTest
  @EnumSource
  void aWaiterWhoseSessionEndedGoesToTheEndOfTheLineOnce(LogKind log) {
    TreeStory story =
        new TreeStory(log)
            .at(1000, "c1", elect(4000))
            .at(1100, "c2", elect(10))
            .at(1200, "c3", elect(10))
            .begin();

    story.runUntil(1500).cut(1500, "c2", "n1 n2 n3").runUntil(8000);

    assertThat(story.reporters(CameFirst.class)).containsExactly("c1", "c3", "c2");
    assertThat(story.reporters(SessionLost.class)).containsExactly("c2");
    assertThat(story.ephemerals()).isZero();
    assertThat(story.violated()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void aClientThatWasTakenForDeadArrivesAtItsBarrierAgain(LogKind log) {
    TreeStory story =
        new TreeStory(log)
            .at(1000, "c1", new Await("b", 2))
            .at(3000, "c2", new Await("b", 2))
            .at(7000, "c3", new Await("b", 2))
            .begin();

    story.runUntil(1500).cut(2500, "c1", "n1 n2 n3").runUntil(4000);
    assertThat(story.reporters(PassedBarrier.class)).isEmpty();
    story.runUntil(8000);

    assertThat(story.reporters(PassedBarrier.class)).containsExactly("c1", "c2", "c3");
    assertThat(story.ephemerals()).isZero();
    assertThat(story.violated()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void whoLeftAGroupDoesNotComeBackWithANewSession(LogKind log) {
    TreeStory story =
        new TreeStory(log)
            .at(1000, "c1", new Join("g"))
            .at(1100, "c1", new Join("h"))
            .at(1200, "c1", new Leave("g"))
            .begin();

    story.runUntil(1500).cut(1500, "c1", "n1 n2 n3").runUntil(5000);

    assertThat(story.facts(EntryCreated.class))
        .filteredOn(made -> made.owner() != 0)
        .map(made -> made.path().parent().name())
        .containsExactly("g", "h", "h");
    assertThat(story.ephemerals()).isOne();
  }
}
