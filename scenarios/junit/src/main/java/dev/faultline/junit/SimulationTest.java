package dev.faultline.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.apiguardian.api.API;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs a scenario under many seeds. The first invocation runs all seeds, after {@code @BeforeEach}
 * and within {@code @Timeout}. It fails if they are undecided, and otherwise runs the method, which
 * may take a {@link SimulationReport}. Each seed that does not end as the scenario expects then
 * becomes a failed invocation, with the command that replays it.
 *
 * <pre>{@code
 * @SimulationTest(scenario = "scenarios/crashes.yaml", seeds = 200)
 * void survivesCrashes(SimulationReport report) {
 *   assertThat(report.seedsWith("Recovered")).isPositive();
 * }
 * }</pre>
 *
 * <p>System properties: {@code faultline.seed} runs one seed, once and on the test's own thread;
 * {@code faultline.seeds} replaces the number of seeds, for a long run at night; {@code
 * faultline.out} is where failures are recorded, below {@code target/faultline} or {@code
 * build/faultline} when it is not set.
 */
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
@Retention(RetentionPolicy.RUNTIME)
@Documented
@TestTemplate
@Execution(ExecutionMode.SAME_THREAD) // The first invocation decides which others there are.
@ExtendWith(SimulationTestExtension.class)
@API(status = API.Status.STABLE)
public @interface SimulationTest {
  /** The scenario: a file, or a resource of the class path. */
  String scenario();

  /** How many seeds are run; at least 1. */
  int seeds() default 100;

  /**
   * The first seed; the others follow it. For a minimal scenario, which has a section {@code
   * found}, the default stands for the scenario's own seed.
   */
  long firstSeed() default 1;

  /** Overrides for the scenario's settings, such as {@code network.loss=2%}. */
  String[] set() default {};

  /**
   * Whether a scenario is drawn for each seed even if the file has no {@code fuzz} section. Drawn
   * faults stay within what the protocol tolerates; some seeds also get the file's own faults.
   */
  boolean swarm() default false;

  /** The number of failed seeds that ends the test; at least 1. */
  int stopAfter() default 3;
}
