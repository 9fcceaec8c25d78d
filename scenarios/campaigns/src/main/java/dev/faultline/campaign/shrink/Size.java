package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * How large a failing run is.
 *
 * @param faults the number of injected faults, whether explicit or random
 * @param operations the number of operations
 * @param servers the number of servers in the first tier
 * @param otherTiers the number of servers in each further tier, by tier name
 * @param shows the time of the violation
 */
public record Size(
    int faults,
    int operations,
    int servers,
    SequencedMap<String, Integer> otherTiers,
    Duration shows) {

  static Size of(ScenarioWithResult sample, Protocols protocols) {
    RunResult result = sample.result();
    Scenario scenario = sample.scenario();
    SequencedMap<String, Integer> others = new LinkedHashMap<>();
    ServerCountShrinker.otherTiers(scenario, protocols)
        .forEach(tier -> others.put(tier.name(), tier.among(scenario.system().nodes()).size()));
    return new Size(
        result.actions().size(),
        sample.operations(),
        scenario.system().firstTier().size(),
        Collections.unmodifiableSequencedMap(others),
        Duration.ofNanos(sample.violation().time()));
  }
}
