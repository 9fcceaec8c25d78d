package dev.faultline.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.raft.system.RaftProtocol;
import dev.faultline.testkit.ProbeProtocol;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

/** Tests as users write them, most of which fail; {@link SimulationTestTest} runs them. */
final class Fixture {
  private static final String FORGOTTEN_VOTE = "junit/forgotten-vote.yaml";

  static class Flawed {
    @SimulationTest(scenario = FORGOTTEN_VOTE, seeds = 40, firstSeed = 100, stopAfter = 2)
    void electsOneLeader() {}
  }

  static class Correct {
    @SimulationTest(
        scenario = FORGOTTEN_VOTE,
        seeds = 20,
        set = {"system.flaw=null", "duration=2s"})
    void electsOneLeader(SimulationReport report) {
      assertThat(report.counts().passed()).isEqualTo(20);
      assertThat(report.failed()).isEmpty();
      assertThat(report.seedsWith("BecameLeader")).isEqualTo(20);
    }
  }

  static class Disappointed {
    @SimulationTest(
        scenario = FORGOTTEN_VOTE,
        seeds = 3,
        set = {"system.flaw=null", "duration=1s"})
    void seesWhatNeverHappens(SimulationReport report) {
      assertThat(report.seedsWith("Miracle")).isPositive();
    }
  }

  static class Idle {
    @SimulationTest(
        scenario = FORGOTTEN_VOTE,
        seeds = 3,
        set = {"system.flaw=null", "duration=1s", "workload.timeout=1ms", "recovery=false"})
    void doesNothing() {}
  }

  static class Undecided {
    @SimulationTest(
        scenario = FORGOTTEN_VOTE,
        seeds = 3,
        set = {"system.flaw=null", "duration=1s", "bounds.events=100"})
    void comesToNoEnd() {}
  }

  static class ExpectingViolations {
    @SimulationTest(
        scenario = FORGOTTEN_VOTE,
        seeds = 3,
        set = {"system.flaw=null", "duration=1s", "expect={violation: exception}"})
    void findsNone(SimulationReport report) {
      assertThat(report.counts().passed()).isEqualTo(3);
      assertThat(report.failed()).containsExactly(1L, 2L, 3L);
    }
  }

  static class Factory {
    @TestFactory
    Stream<DynamicTest> flawed() {
      return Simulations.of(Path.of("src/test/resources", FORGOTTEN_VOTE))
          .from(100)
          .seeds(40)
          .stopAfter(1)
          .tests();
    }
  }

  static class Variants {
    @TestFactory
    Stream<DynamicTest> flawed() {
      return Stream.concat(with("about=first"), with("about=second"));
    }

    private static Stream<DynamicTest> with(String setting) {
      return Simulations.of(Path.of("src/test/resources", FORGOTTEN_VOTE))
          .with(setting)
          .from(100)
          .seeds(1)
          .tests();
    }
  }

  static class Prepared {
    @BeforeEach
    void limitTheSeeds() {
      System.setProperty("faultline.seeds", "2");
    }

    @SimulationTest(
        scenario = FORGOTTEN_VOTE,
        set = {"system.flaw=null", "duration=1s"})
    void seesItsSetUp(TestInfo test, SimulationReport report) {
      assertThat(report.counts().total()).isEqualTo(2);
      assertThat(test.getDisplayName()).isEqualTo("all seeds");
    }
  }

  @Timeout(value = 200, unit = TimeUnit.MILLISECONDS)
  static class TooSlow {
    @SimulationTest(scenario = FORGOTTEN_VOTE, seeds = 1_000_000, set = "system.flaw=null")
    void template() {}

    @TestFactory
    Stream<DynamicTest> factory() {
      return Simulations.of(new RaftProtocol()).seeds(1_000_000).tests();
    }
  }

  static class Drawn {
    @TestFactory
    Stream<DynamicTest> correct() {
      return Simulations.of(new RaftProtocol()).seeds(20).tests();
    }

    @TestFactory
    Stream<DynamicTest> flawed() {
      return Simulations.of(new RaftProtocol())
          .with("system.flaw=R01")
          .seeds(400)
          .stopAfter(1)
          .tests();
    }
  }

  static class Endless {
    @TestFactory
    Stream<DynamicTest> neverReturns() {
      return Simulations.of(new ProbeProtocol())
          .with("system.config.behaviour=looping", "fuzz.faults=[]", "fuzz.loss=0%")
          .hangTimeout(Duration.ofMillis(200))
          .seeds(5)
          .tests();
    }
  }

  static class ExpectedOutOfMemory {
    @TestFactory
    Stream<DynamicTest> endsAtTheFirstSeed() {
      return Simulations.of(new ProbeProtocol())
          .with("system.config.behaviour=hoarding", "expect={violation: exception}")
          .swarm(false)
          .seeds(5)
          .tests();
    }
  }

  static class Interrupted {
    @TestFactory
    Stream<DynamicTest> isInterrupted() {
      Thread.currentThread().interrupt();
      return Simulations.of(new RaftProtocol()).seeds(1000).tests();
    }
  }

  static class Exiting {
    @TestFactory
    Stream<DynamicTest> endsTheProgram() {
      return Simulations.of(new ProbeProtocol())
          .with("system.config.behaviour=exiting", "fuzz.keep=[system, network]", "fuzz.faults=[]")
          .seeds(5)
          .tests();
    }
  }

  private Fixture() {}
}
