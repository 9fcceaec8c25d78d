package dev.faultline.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.random.Distribution;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class RoundTripsTest {
  private static final List<NodeId> SERVERS = nodes("n1", "n2", "n3");
  private static final List<NodeId> CLIENTS = nodes("c1", "c2");

  private static List<NodeId> nodes(String... names) {
    return Stream.of(names).map(NodeId::of).toList();
  }

  private static LinkSettings latency(int millis) {
    return LinkSettings.calm(new Distribution.Constant(Duration.ofMillis(millis)));
  }

  private static List<Duration> millis(int... times) {
    return IntStream.of(times).mapToObj(Duration::ofMillis).toList();
  }

  @Test
  @DisplayName("a server has its own answer at once, a client has none")
  void ownAnswer() {
    RoundTrips trips = new RoundTrips(NetworkSettings.of(latency(10)));
    assertThat(trips.until(1, SERVERS, SERVERS)).isEqualTo(millis(0));
    assertThat(trips.until(2, SERVERS, SERVERS)).isEqualTo(millis(20));
    assertThat(trips.until(1, CLIENTS, SERVERS)).isEqualTo(millis(20));
  }

  @Test
  @DisplayName("a far-away server has to wait for the others, and they need not wait for it")
  void farAway() {
    NodeId far = NodeId.of("n3");
    RoundTrips trips =
        new RoundTrips(
            new NetworkSettings(
                latency(1),
                List.of(
                    new LinkClass(List.of(far), List.of(), latency(30)),
                    new LinkClass(List.of(), List.of(far), latency(20))),
                true));
    assertThat(trips.until(2, SERVERS, SERVERS)).isEqualTo(millis(2, 50));
    assertThat(trips.until(3, SERVERS, SERVERS)).isEqualTo(millis(50, 50));
    assertThat(trips.until(2, CLIENTS, SERVERS)).isEqualTo(millis(2));
  }

  @Test
  @DisplayName("nine messages of ten take at least as long as counts")
  void luckDoesNotCount() {
    Distribution latency = new Distribution.Uniform(DurationRange.parse("0s..100ms"));
    RoundTrips trips = new RoundTrips(NetworkSettings.of(LinkSettings.calm(latency)));
    assertThat(trips.until(1, CLIENTS, SERVERS).getFirst())
        .isBetween(Duration.ofMillis(19), Duration.ofMillis(21));
  }
}
