package dev.faultline.protocols.kafka.metrics;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.GROUP;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.P0;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.R1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.R2;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.protocols.kafka.KafkaFact.Assigned;
import dev.faultline.protocols.kafka.fixtures.SetupBuilder;
import dev.faultline.protocols.kafka.metadata.ClusterLayout;
import dev.faultline.trace.Crashed;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConsumerDifferenceDetectorTest {
  @ParameterizedTest
  @CsvSource({"8, true, true", "6, true, false", "8, false, false"})
  void offsetsWouldExpireAfterAWeekWithoutMembers(int days, boolean allStop, boolean isNamed) {
    ClusterLayout layout = new SetupBuilder().build().layout();
    List<Diagnostic> found = new ArrayList<>();
    ConsumerDifferenceDetector collector = new ConsumerDifferenceDetector(layout, found::add);
    collector.on(new Assigned(GROUP, 1, List.of(P0)), R1, 0);
    collector.on(new Crashed(), R1, 1);
    if (allStop) {
      collector.on(new Crashed(), R2, 1);
    }
    collector.on(new Assigned(GROUP, 2, List.of(P0)), R1, Duration.ofDays(days).toNanos());
    assertThat(found.stream().anyMatch(KafkaDiagnostics.OFFSET_EXPIRY::matches)).isEqualTo(isNamed);
  }
}
