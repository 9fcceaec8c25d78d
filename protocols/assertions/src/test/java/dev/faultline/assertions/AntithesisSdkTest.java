package dev.faultline.assertions;

import static org.assertj.core.api.Assertions.assertThat;

import com.antithesis.sdk.Assert;
import com.antithesis.sdk.Assert.AssertType;
import com.antithesis.sdk.Lifecycle;
import com.antithesis.sdk.Random;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.faultline.campaign.run.FactCounts;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.check.Violation;
import dev.faultline.program.kernel.AssertionLibraries;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs programs with the released jar of Antithesis's SDK. */
@Tag("system")
class AntithesisSdkTest {

  private static ObjectNode details() {
    return JsonNodeFactory.instance.objectNode().put("order", 7);
  }

  private static void raw(
      AssertType type, String message, boolean condition, boolean hit, boolean mustHit) {
    Assert.rawAssert(
        type, "", "", "", "", 0, 0, message, condition, message, details(), hit, mustHit);
  }

  static final class Fails {
    public static void main(String[] arguments) {
      switch (arguments[0]) {
        case "always" -> Assert.always(false, "fails", details());
        case "orUnreachable" -> Assert.alwaysOrUnreachable(false, "fails", details());
        case "unreachable" -> Assert.unreachable("fails", details());
        case "greater" -> Assert.alwaysGreaterThan(1, 1, "fails", details());
        case "atLeast" -> Assert.alwaysGreaterThanOrEqualTo(1, 2, "fails", details());
        case "less" -> Assert.alwaysLessThan(1, 1, "fails", details());
        case "atMost" -> Assert.alwaysLessThanOrEqualTo(Double.NaN, 1.0, "fails", details());
        case "some" -> Assert.alwaysSome(Map.of("a", false), "fails", details());
        case "rawAlways" -> raw(AssertType.Always, "fails", false, true, true);
        default -> raw(AssertType.Reachability, "fails", true, true, false);
      }
      Runs.hang();
    }
  }

  static final class Passes {
    public static void main(String[] arguments) {
      Assert.always(true, "sdk: always", null);
      Assert.alwaysGreaterThan(2, 1, "sdk: always", details());
      Assert.alwaysGreaterThanOrEqualTo(1, 1, "sdk: always", details());
      Assert.alwaysLessThan(1, 2, "sdk: always", details());
      Assert.alwaysLessThanOrEqualTo(1, 1, "sdk: always", details());
      Assert.alwaysSome(Map.of("a", false, "b", true), "sdk: always", details());
      Assert.reachable("sdk: reachable", details().put("a constant", "another"));
      Assert.sometimesGreaterThanOrEqualTo(1, 1, "sdk: at least", details());
      Assert.sometimesAll(Map.of("a", true, "b", true), "sdk: all", details());
      Assert.sometimes(false, "sdk: never", details());
      Assert.sometimesGreaterThan(1, 1, "sdk: never", details());
      Assert.sometimesLessThan(1, 1, "sdk: never", details());
      Assert.sometimesLessThanOrEqualTo(2, 1, "sdk: never", details());
      Assert.sometimesAll(Map.of("a", true, "b", false), "sdk: never", details());
      raw(AssertType.Always, "sdk: raw entry", false, false, true);
      raw(AssertType.Reachability, "sdk: raw unreachable", false, false, false);
      raw(AssertType.Sometimes, "sdk: raw hit", false, false, true);
      raw(AssertType.Sometimes, "sdk: raw hit", true, true, true);
      if (arguments.length > 0) {
        Assert.alwaysOrUnreachable(false, "sdk: optional", details());
        Assert.unreachable("sdk: unreachable", details());
      }
      Runs.hang();
    }
  }

  static final class SendsEvents {
    public static void main(String[] arguments) {
      Lifecycle.setupComplete(details());
      Lifecycle.sendEvent(" paid ", details());
      Assert.reachable("drew " + Random.getRandom() + Random.randomChoice(List.of("a", "b")), null);
      Runs.hang();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "always |", "orUnreachable |", "unreachable |", "greater | left 1, right 1,",
            "atLeast | left 1, right 2,",
        "less | left 1, right 1,", "atMost | left NaN, right 1.0,", "some | {a=false},",
            "rawAlways |", "rawUnreachable |"
      })
  void aFailedAssertionIsAViolationWithItsOperandsAndDetails(String form, String operands) {
    Violation violation = Runs.violation(Fails.class, "system.config.args=[" + form + "]");

    assertThat(violation.check()).isEqualTo("program/assertion");
    assertThat(violation.message()).endsWith(" 'fails'");
    assertThat(violation.stack().orElseThrow())
        .startsWith("details: " + (operands == null ? "" : operands + " ") + "{\"order\":7}\n");
  }

  @Test
  void whatMustBeReachedIsARequiredGoal() {
    SeedRun run = Runs.of(Passes.class);

    assertThat(run.result().violations()).isEmpty();
    assertThat(Runs.goals(run, "sdk: "))
        .containsExactlyInAnyOrder(
            new FactCounts.Sign("evaluated: sdk: always", true, true),
            new FactCounts.Sign("sdk: reachable", true, true),
            new FactCounts.Sign("sdk: at least", true, true),
            new FactCounts.Sign("sdk: all", true, true),
            new FactCounts.Sign("sdk: raw hit", true, true),
            new FactCounts.Sign("sdk: never", true, false),
            new FactCounts.Sign("evaluated: sdk: raw entry", true, false),
            new FactCounts.Sign("evaluated: sdk: optional", false, false));
  }

  @Test
  void eventsAreLoggedAndRandomNumbersDependOnTheSeed() {
    String facts =
        "system.config.facts={Ready: '^setup complete .\"order\":7', Paid: '^paid .\"order\":7'}";
    SeedRun run = Runs.of(SendsEvents.class, facts);

    assertThat(run.census().facts()).containsKeys("Ready", "Paid");
    assertThat(Runs.goals(run, "drew "))
        .hasSize(1)
        .isEqualTo(Runs.goals(Runs.of(SendsEvents.class, facts), "drew "))
        .isNotEqualTo(Runs.goals(Runs.of(SendsEvents.class, facts, "seed=2"), "drew "));
  }

  @Test
  void everyAssertionOfTheSdkIsKnown() {
    assertThat(
            Stream.of(Assert.class.getDeclaredMethods())
                .filter(method -> Modifier.isPublic(method.getModifiers()))
                .map(Method::getName)
                .filter(name -> AssertionLibraries.kindOf(name).isEmpty()))
        .containsExactlyInAnyOrder("rawAssert", "rawGuidance");
  }
}
