package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.scenario.StepsProtocol.Amount;
import dev.faultline.scenario.StepsProtocol.Config;
import dev.faultline.scenario.StepsProtocol.Step;
import dev.faultline.scenario.file.Glossary;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.scenario.file.ScenarioSchema;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings that are lists of records, with keys and texts that the protocol chose. */
class SettingsOfRecordsTest {
  private static final String WHOLE =
      "{ do: pay, undo: refund, take: 30 money, refuses: 5%, within: 2s, after: [begin], pivot:"
          + " false }";

  private final Protocols protocols = Protocols.of(List.of(new StepsProtocol()));
  private final ScenarioWriter writer = new ScenarioWriter(protocols);
  private final Schema schema =
      SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
          .getSchema(ScenarioSchema.generate(protocols), InputFormat.JSON);

  @Test
  void areReadWithWhatTheyLeaveOut() {
    Config config = config(load("steps: [{ do: begin }, " + WHOLE + "], default: 2 big boxes"));

    assertThat(config.usual()).isEqualTo(new Amount(2, "big boxes"));
    assertThat(config.steps())
        .containsExactly(
            Step.of("begin"),
            new Step(
                "pay",
                Optional.of("refund"),
                Optional.of(new Amount(30, "money")),
                Optional.of(new Share(0.05)),
                Optional.of(Duration.ofSeconds(2)),
                Optional.of(List.of("begin")),
                Optional.of(false)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "steps: [{ do: begin }, " + WHOLE + "], default: 2 big boxes",
        "steps: [{ do: begin, after: [] }]",
        "steps: []",
        "default: 7 money"
      })
  void areWrittenAsTheyAreReadAndAsTheSchemaSays(String settings) {
    Scenario scenario = load(settings);

    for (String written :
        List.of(
            text(settings),
            writer.print(scenario, Optional.empty()),
            writer.printBriefly(scenario))) {
      assertThat(parse(written)).as(written).isEqualTo(scenario);
      assertThat(schema.validate(written, InputFormat.YAML)).as(written).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "steps: [{ action: pay }]",
        "steps: [{ undo: pay }]",
        "steps: [{ do: pay, take: money }]",
        "usual: 7 money"
      })
  void theSchemaRefusesWhatTheyCannotSay(String settings) {
    assertThat(schema.validate(text(settings), InputFormat.YAML)).isNotEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "steps: [{ do: a, undoo: b }] | 2:18: system.config.steps[0].undoo: unknown key, expected"
            + " do, undo, take, refuses, within, after or pivot; did you mean 'undo'?",
        "steps: [{ undo: b }] | 2:9: system.config.steps[0].do: expected text, got nothing",
        "steps: [{ do: '' }] | 2:15: system.config.steps[0].do: do is what is done, got nothing",
        "steps: [{ do: a, take: money }] | 2:24: system.config.steps[0].take: expected an amount"
            + " such as 1 item, got 'money'",
        "steps: [{ do: a, take: [1] }] | 2:24: system.config.steps[0].take: expected an amount such"
            + " as 1 item, got a list",
        "defalt: 1 item | 2:1: system.config.defalt: unknown key, expected steps or default; did"
            + " you mean 'default'?",
      })
  void eachMistakeIsToldWhereItIs(String settings, String problem) {
    assertThatThrownBy(() -> load(settings)).hasMessage("steps.yaml:" + problem);
  }

  /** The record of all settings, and the system, know what no single entry can. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "steps: [{ do: a }, { do: b, undo: c, pivot: true }] | 2:35: system.config.steps[1].undo: a"
            + " pivot is not undone",
        "steps: [{ do: a }, { do: b }] | 2:20: system.config.steps[1].undo: expected what undoes"
            + " it",
        "steps: [{ do: a }, { do: b, undo: c }, { do: d, undo: e }] | 2:40: system.config.steps[2]:"
            + " no server is left for d"
      })
  void aComplaintAboutSomethingDeepInsideIsToldThere(String settings, String problem) {
    assertThatThrownBy(() -> load(settings)).hasMessage("steps.yaml:" + problem);
  }

  @Test
  void theCommandLineChangesOneEntry() {
    String text = text("steps: [{ do: begin }]");

    Scenario changed =
        new ScenarioLoader(protocols)
            .parse(text, "steps.yaml", List.of("system.config.steps[0].do=end"));

    assertThat(config(changed).steps()).containsExactly(Step.of("end"));
  }

  @Test
  void areListedAsTheyAreWritten() {
    assertThat(Glossary.settings(new StepsProtocol()))
        .containsEntry("steps ([{ do: begin }])", "What is done, in order.")
        .containsEntry("default (1 item)", "What a step takes that does not say.");
  }

  @Test
  void campaignsDrawThemAsTheyAreTold() {
    Scenario base =
        parse("system: { protocol: steps }\nfuzz: { config: { default: { oneOf: [7 money] } } }\n");

    assertThat(config(new Swarm(protocols).draw(base, 1)).usual())
        .isEqualTo(new Amount(7, "money"));
  }

  private static Config config(Scenario scenario) {
    return (Config) scenario.system().config();
  }

  private Scenario load(String settings) {
    return parse(text(settings));
  }

  private static String text(String settings) {
    return "system: { protocol: steps, nodes: 2, config: {\n" + settings + "\n} }\n";
  }

  private Scenario parse(String text) {
    return new ScenarioLoader(protocols).parse(text, "steps.yaml", List.of());
  }
}
