package dev.faultline.protocols.balancer;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.scenario.ScenarioException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits that the reference states for each setting. */
class SettingRangesTest {
  /** A limit that is not tested is left empty. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bytes: { request: X }                             | -1    | 0     | 1000000000 | 1000000001
          bytes: { answer: X }                              | -1    | 0     | 1000000000 | 1000000001
          cache: { size: X }                                | 0     | 1     | 1000000 | 1000001
          cache: { missPenalty: X }                         |       | 0s    | 24h     | 25h
          hashing: { points: X }                            | 0     | 1     | 10000   | 10001
          hashing: { tableSize: X }                         | 250   | 251   |         |
          hashing: { balanceFactor: X }                     | 0.9   | 1     | 1000    | 1001
          hashing: { sessions: X }                          | 0     | 1     | 1000000 | 1000001
          shedding: { background: 3, normal: X }            | 2     | 3     |         |
          clients: { connectTimeout: X }                    | 0s    | 1ns   | 24h     | 25h
          clients: { attemptTimeout: X }                    | 0s    | 1ns   | 24h     | 25h
          clients: { deadlineMargin: X }                    |       | 0s    | 24h     | 25h
          clients: { retries: { attempts: X } }             | 0     | 1     | 100     | 101
          clients: { retries: { backoff: X } }              |       | 0s    | 24h     | 25h
          clients: { retries: { maxConcurrent: X } }        | 0     | 1     |         |
          clients: { retries: { on: X } }                   | []    | [error] |       |
          clients: { hedging: { attempts: X } }             | 0     | 1     | 100     | 101
          clients: { hedging: { after: X } }                |       | 0s    | 24h     | 25h
          clients: { budget: { reserve: X } }               | -1    | 0     | 1000000 | 1000001
          clients: { budget: { window: X } }                | 0s    | 1ns   | 24h     | 25h
          clients: { throttle: { maxTokens: X } }           | 0     | 1     | 1000    | 1001
          clients: { throttle: { tokenRatio: X } }          | 0     | 0.001 | 1000    | 1001
          clients: { breaker: { window: X } }               | 0     | 1     | 100000  | 100001
          clients: { breaker: { trials: X } }               | 0     | 1     | 100000  | 100001
          clients: { breaker: { openFor: X } }              | 0s    | 1ns   | 24h     | 25h
          health: { check: { interval: X } }                | 999us | 1ms   | 24h     | 25h
          health: { check: { timeout: X } }                 | 0s    | 1ns   | 24h     | 25h
          health: { check: { fixedRate: true, timeout: X } } |      |       | 1s      | 1001ms
          health: { check: { unhealthyThreshold: X } }      | 0     | 1     | 1000    | 1001
          health: { check: { healthyThreshold: X } }        | 0     | 1     | 1000    | 1001
          health: { check: {}, drain: { expiry: X } }       | 999us | 1ms   | 24h     | 25h
          health: { check: {}, slowStart: { window: X } }   | 999us | 1ms   | 24h     | 25h
          health: { check: {}, slowStart: { aggression: X } } | 0.09 | 0.1  | 10      | 11
          health: { passive: X, slowStart: {} }             | false | true  |         |
          health: { passive: { maxFails: X } }              | 0     | 1     |         |
          health: { passive: { failTimeout: X } }           | 999us | 1ms   | 24h     | 25h
          health: { passive: { on: X } }                    | []    | [error] |       |
          health: { outliers: { consecutiveErrors: X } }    | 0     | 1     |         |
          health: { outliers: { maxFails: X } }             | 0     | 1     |         |
          health: { outliers: { interval: X } }             | 999us | 1ms   | 24h     | 25h
          health: { outliers: { baseEjectionTime: X } }     | 999us | 1ms   | 5m      | 301s
          health: { outliers: { maxEjectionTime: X } }      | 29s   | 30s   | 24h     | 25h
          health: { outliers: { successRate: { stdevFactor: X } } }   | 0.09 | 0.1 | 100 | 101
          health: { outliers: { successRate: { requestVolume: X } } } | 0    | 1   |     |
          health: { outliers: { successRate: { minimumHosts: X } } }  | 1    | 2   |     |
          routing: { priorities: { s1: X } }                | -1    | 0     | 100     | 101
          routing: { overprovisioning: X }                  | 0.9   | 1     | 100     | 101
          routing: { spillAt: X }                           | 0     | 1     |         |
          routing: { subset: X }                            | 0     | 1     |         |
          routing: { zoneMinHosts: X }                      | 0     | 1     |         |
          """)
  void aValueIsAcceptedUpToItsLimits(
      String config,
      @Nullable String tooLow,
      @Nullable String lowest,
      @Nullable String highest,
      @Nullable String tooHigh) {
    String key = config.replaceFirst(".*?(\\w+): X.*", "$1");
    for (String value : Stream.of(lowest, highest).filter(Objects::nonNull).toList()) {
      assertThatCode(() -> Configs.of(config.replace("X", value))).doesNotThrowAnyException();
    }
    for (String value : Stream.of(tooLow, tooHigh).filter(Objects::nonNull).toList()) {
      assertThatThrownBy(() -> Configs.of(config.replace("X", value)))
          .isInstanceOf(ScenarioException.class)
          .hasMessageContaining(key);
    }
  }
}
