package dev.faultline.protocols.kafka.scenarios;

import static dev.faultline.protocols.kafka.scenarios.LibraryRun.run;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CheckSelectionTest {

  /** The fault phase ends long before the killed consumer's session does. */
  @ParameterizedTest
  @ValueSource(strings = {"[kafka/log-matching]", "[{log: {lost: '<= 0'}}]"})
  void figuresDoNotDependOnTheSelectedChecks(String checks) {
    LibraryRun all = run("consumer-killed", "duration=30s");
    LibraryRun some = run("consumer-killed", "duration=30s", "checks=" + checks);

    assertThat(some.result().end()).isEqualTo(all.result().end()).isGreaterThan(50_000_000_000L);
    assertThat(some.group()).isEqualTo(all.group());
  }
}
