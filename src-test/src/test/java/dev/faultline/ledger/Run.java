package dev.faultline.ledger;

import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.output.record.ResultJson;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioLoader;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A run, and its {@code result.json}. */
record Run(CompletedRun completed, JsonNode json) {
  static final Protocols PROTOCOLS = Protocols.installed();
  private static final ScenarioLoader LOADER = new ScenarioLoader(PROTOCOLS);

  static Run of(String yaml, String... overrides) {
    return of(yaml, /* keepsGoing= */ true, overrides);
  }

  static Run of(String yaml, boolean keepsGoing, String... overrides) {
    Scenario scenario = LOADER.parse(yaml, "case.yaml", List.of(overrides));
    CompletedRun run = new Execution(scenario, PROTOCOLS, keepsGoing).run(Progress.NONE);
    return new Run(run, JsonMapper.shared().readTree(ResultJson.of(run, "test", "")));
  }

  double availability() {
    return json.at("/availability/share").asDouble();
  }
}
