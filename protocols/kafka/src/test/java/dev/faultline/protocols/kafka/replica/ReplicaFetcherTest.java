package dev.faultline.protocols.kafka.replica;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.B1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.B2;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.OFFSETS;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.P0;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.P1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.batch;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.entryAfter;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.position;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.fixtures.BrokerHarness;
import dev.faultline.protocols.kafka.fixtures.SetupBuilder;
import dev.faultline.protocols.kafka.log.LogEntry;
import dev.faultline.protocols.kafka.log.LogPosition;
import dev.faultline.protocols.kafka.rpc.Request.Fetch;
import dev.faultline.protocols.kafka.rpc.Request.FetchPosition;
import dev.faultline.protocols.kafka.rpc.Response.Diverged;
import dev.faultline.protocols.kafka.rpc.Response.FetchResponse;
import dev.faultline.protocols.kafka.rpc.Response.FetchResult;
import dev.faultline.protocols.kafka.rpc.Response.Fetched;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows KIP-101, KIP-279 and KIP-320. */
class ReplicaFetcherTest {
  private final BrokerHarness broker =
      new BrokerHarness(new SetupBuilder().broker("log.flush.interval.messages", 1L), 0, 0, 2, 2);
  private final BrokerHarness.Outgoing<Fetch> first;
  private final FetchPosition requested;

  ReplicaFetcherTest() {
    broker.isr(P1);
    broker.isr(OFFSETS);
    broker.elect(P0);
    broker.isr(P0, B2, B1);
    first = broker.takeRequests(Fetch.class).getFirst();
    requested = first.request().positions().getFirst();
  }

  @Test
  void newFollowerKeepsRecordsAboveItsHighWatermark() {
    assertThat(broker.highWatermark()).isZero();
    assertThat(requested.from()).isEqualTo(position(2, 4));
  }

  @ParameterizedTest
  @CsvSource({"2, 3, 2, 3", "1, 4, 0, 2", "0, 1, 0, 1", "-1, 0, -1, 0"})
  void truncatesToWhereTheEpochEndsInEitherLog(
      int leaderEpoch, long leaderEnd, int epoch, long end) {
    respond(new Diverged(requested, position(leaderEpoch, leaderEnd)));
    assertThat(nextFetches()).containsExactly(position(epoch, end));
  }

  @Test
  void responseFromAnEarlierLeaderEpochIsDiscarded() {
    // Another partition of the same leader keeps the fetcher alive.
    broker.isr(P1, B2, B1);
    broker.isr(P0);
    broker.isr(P0, B2, B1);
    respond(new Diverged(requested, LogPosition.START));
    assertThat(nextFetches()).containsExactly(position(2, 4));
  }

  @Test
  void highWatermarkIsCappedAtTheLogEnd() {
    respond(new Fetched(requested, List.of(), requested.from(), 9, 0));
    assertThat(broker.highWatermark()).isEqualTo(4);
  }

  @Test
  void nextFetchWaitsForARequiredFlush() {
    LogEntry entry = entryAfter(requested.from(), 3, batch(4));
    respond(new Fetched(requested, List.of(entry), entry.end(), 0, 0));
    assertThat(nextFetches()).isEmpty();

    broker.context.disk().completeSyncs();
    assertThat(nextFetches()).containsExactly(position(3, 5));
  }

  private void respond(FetchResult result) {
    first.respond().accept(new FetchResponse(List.of(result), 0));
  }

  private List<LogPosition> nextFetches() {
    return broker.takeRequests(Fetch.class).stream()
        .flatMap(each -> each.request().positions().stream())
        .filter(each -> each.partition().equals(P0))
        .map(FetchPosition::from)
        .toList();
  }
}
