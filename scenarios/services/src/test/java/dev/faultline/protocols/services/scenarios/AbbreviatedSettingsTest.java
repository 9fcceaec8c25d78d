package dev.faultline.protocols.services.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.testkit.scenario.Scenarios;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A scenario that is printed briefly, as after shrinking, has no defaults of services. */
class AbbreviatedSettingsTest {

  private static final String SCENARIO =
      """
      system:
        protocol: services
        config:
          services:
            api:
              replicas: 3
              endpoints:
                get: { cpu: 1ms..5ms, calls: [db, { parallel: [{ call: db, times: 2 }, log] }] }
              edges: { db: { retries: { attempts: 2 } } }
              readinessProbe: true
              topologySpreadConstraints: [{ maxSkew: 2 }]
              autoscaler: { maxReplicas: 5, busyThreads: 4 }
            db:
              autoscaler: { maxReplicas: 2, busyThreads: 1, behavior: { scaleDown: { stabilizationWindowSeconds: 0 } } }
            log: {}
          monitoring: { slo: { latency: 1s }, alerts: { Errors: { for: 1m } } }
      """;

  @Test
  void onlyWhatDiffersIsPrintedAndItMeansTheSame() {
    Scenario scenario = ObservedRun.scenario(SCENARIO);
    String brief = new ScenarioWriter(Scenarios.PROTOCOLS).printBriefly(scenario);

    assertThat(ObservedRun.scenario(brief).system().config()).isEqualTo(scenario.system().config());
    assertThat(keysOfConfig(brief)).isEqualTo(keysOfConfig(SCENARIO));
  }

  private static List<String> keysOfConfig(String yaml) {
    return Pattern.compile("\\w+:")
        .matcher(yaml.substring(yaml.indexOf("config:")).replaceAll("(?s)\n\\w.*", ""))
        .results()
        .map(MatchResult::group)
        .sorted()
        .toList();
  }
}
