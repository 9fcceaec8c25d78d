package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Input that can be read, but would give figures about something other than the user meant. */
class MisleadingInputTest {
  private static final String ARRIVALS =
      """
      duration: 1500ms
      system: { protocol: balancer, nodes: { servers: 1, balancers: 0 } }
      workload: { clients: 2, arrivals: { file: data.csv }, work: 1ms }
      """;
  private static final String REGIONS =
      """
      duration: 1s
      system: { protocol: balancer, nodes: { servers: 1, balancers: 0 } }
      network: { regions: { eu: [c1], us: [s1] }, matrix: data.csv }
      workload: { clients: 1, rate: 20/s, work: 1ms }
      """;

  @TempDir private Path folder;

  private Answer run(String scenario, String rows) {
    Shell shell = Shell.in(folder);
    shell.write("data.csv", rows.replace(' ', '\n'));
    Answer answer =
        shell.run("run", shell.write("scenario.yaml", scenario).toString(), "--no-files");
    // Every file that is read gets a note; these tests are about what else is said.
    return new Answer(
        answer.code(), answer.out(), answer.complaints().replaceAll("faultline: note: .*\\R", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          metric_name,time_s reqs,0.1 duration,0.1 | line 3: expected a row for each request, got one for each metric
          time_s,_field 0.1,bytes 0.1,status       | has bytes and status
          time_s,Requests/s 0,1 1,250              | stands for 250; give rates as arrivals.curve
          time_s,count 0,0 1,1                     | line 2: expected a row for each request
          """)
  void rowsThatAreNotRequestsAreRefused(String rows, String words) {
    Answer answer = run(ARRIVALS, rows);

    assertThat(answer.err()).hasLineCount(1).contains(words);
    assertThat(answer.code()).isEqualTo(64);
  }

  @Test
  void aHistogramIsNotTakenForSamples() {
    String scenario =
        ARRIVALS.replace(
            "arrivals: { file: data.csv }, work: 1ms", "work: { empirical: { file: data.csv } }");

    assertThat(run(scenario, "latency_ms,count 1,990 900,10").err()).contains("stands for 990");
  }

  @Test
  void theRowsOfOneMetricAreRequests() {
    Answer answer = run(ARRIVALS, "metric_name,time_s,count reqs,0.1,1 reqs,0.9,1.000");

    assertThat(answer.err()).isEmpty();
    assertThat(answer.code()).isZero();
  }

  @Test
  void timesInWholeSecondsGetAWarning() {
    assertThat(run(ARRIVALS, "time_s 0 0 0 0 1 1 1 1 1 1").err())
        .hasLineCount(1)
        .contains("whole seconds, so they come in bursts of up to 6");
    assertThat(run(ARRIVALS, "time_s 0 0 0 0 1 1 1 1 1 1.2").err()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          from,eu,us eu,,0 us,,     | 64 | line 2: expected a round trip between eu and us, got 0
          from,eu,us eu,0,0 us,0,0  | 64 | it was not measured
          from,eu,us eu,,0.08 us,,  | 0  | between eu and us is 80us
          """)
  void anImpossibleRoundTripGetsOneLine(String rows, int code, String words) {
    Answer answer = run(REGIONS, rows);

    assertThat(answer.err()).hasLineCount(1).contains(words);
    assertThat(answer.code()).isEqualTo(code);
  }

  @Test
  void theMeasuredDirectionHoldsForOneThatIsZero() {
    Answer answer = run(REGIONS, "from,eu,us,moon eu,0,0,0 us,80,0,0 moon,0,0,0");

    assertThat(answer.err()).hasLineCount(1).contains("warning", "line 2 has 0 between eu and us");
    assertThat(answer.out()).contains("p50 83 ms");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | true  | { a: [s1, c1..c4], b: [s2..s6, c5] }         | 5  | a has 4 of 5
          2 | true  | { a: [s1, b1, c1..c4], b: [s2..s6, b2, c5] } | 5  | a has 4 of 5
          0 | true  | [a, b, c]                                    | 1  | a has 1 of 1
          0 | false | { a: [s1, c1..c4], b: [s2..s6, c5] }         | 5  |
          1 | true  | { a: [s1, b1, c1..c4], b: [s2..s6, c5] }     | 5  |
          0 | true  | [a, b, c]                                    | 20 |
          """)
  void zoneAwareRoutingWarnsOfUnevenClients(
      int balancers, boolean aware, String zones, int clients, @Nullable String words) {
    String scenario =
        """
        duration: 200ms
        system:
          protocol: balancer
          nodes: { servers: 6, balancers: %d }
          config: { routing: { zoneAware: %s } }
        network: { zones: %s }
        workload: { clients: %d, rate: 50/s, work: 1ms }
        """
            .formatted(balancers, aware, zones, clients);
    String said = run(scenario, "").err();

    if (words == null) {
      assertThat(said).isEmpty();
    } else {
      assertThat(said).hasLineCount(1).contains("routing.zoneAware", words);
    }
  }
}
