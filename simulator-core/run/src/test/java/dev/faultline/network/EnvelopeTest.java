package dev.faultline.network;

import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.ids;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.fixtures.Stage.Even;
import dev.faultline.fixtures.Stage.Letter;
import dev.faultline.fixtures.Stage.Note;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class EnvelopeTest {
  private final Stage stage = new Stage();
  private final List<String> sent = new ArrayList<>();

  private void trace(TraceEntry entry) {
    if (entry instanceof TraceEntry.Sent message) {
      sent.add(message.type());
    }
  }

  @Test
  @DisplayName("faults and traces name what an envelope carries, however deep it is")
  void opened() {
    Effect drop =
        new Effect.MessageFault(
            new Effect.Fate.Drop(),
            LinkEnd.of(ids("n1")),
            LinkEnd.of(ids("n2")),
            Optional.of("Even"),
            10);
    Simulation simulation =
        stage.play(
            new Runs().lasting(Duration.ofMillis(20)).faults(List.of(fault("drop", 0, drop))),
            Options.DEFAULT.tracing(this::trace));
    simulation.runUntil(Duration.ofMillis(1));
    for (Stage.Message content :
        List.of(new Even(2), new Letter(new Even(4)), new Note("no number"))) {
      stage.context("n1").send(NodeId.of("n2"), new Letter(content));
    }
    simulation.run();

    assertThat(sent).containsExactly("Even", "Even", "Note");
    assertThat(stage.log())
        .singleElement()
        .asString()
        .endsWith("n2 hears a letter: no number from n1");
  }
}
