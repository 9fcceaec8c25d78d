package dev.faultline.spark.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.Hang;
import dev.faultline.campaign.SeedRangeResult;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.search.Search;
import dev.faultline.spark.runtime.SeedRangeScheduler.Done;
import dev.faultline.spark.runtime.SeedRangeScheduler.Fatal;
import dev.faultline.spark.runtime.SeedRangeScheduler.Outcome;
import dev.faultline.spark.runtime.SeedRangeScheduler.Range;
import dev.faultline.spark.shared.RemoteTaskRunner;
import dev.faultline.spark.shared.RemoteTaskRunner.Reply;
import dev.faultline.spark.shared.RemoteTaskRunner.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The scheduler on a fake cluster, which answers the latest request first. */
class SeedRangeSchedulerTest {
  private static final int SLOTS = 4;
  private static final long COUNT = 5_000;
  private static final Reply ANSWER = answer(WorkerResponse.ofSweep(List.of(), 1_000));

  /** A request that the cluster has not answered yet. */
  private record Running(Range range, boolean hasOwnJvm, Consumer<Reply> reply) {
    boolean has(long position) {
      return range.from() <= position && position < range.end();
    }
  }

  private final Deque<Running> running = new ArrayDeque<>();
  private final List<Range> reportedLost = new ArrayList<>();
  private Function<Running, Reply> cluster = request -> ANSWER;
  private int submitted;
  private int cancelled;

  private final SeedRangeScheduler scheduler =
      new SeedRangeScheduler(
          new FakeTasks(), new FakeJob(), COUNT, new SeedRangeSizer(20), Optional.empty());

  @Test
  void rangesArriveInOrderAndFewWaitForTheSlowest() throws IOException {
    scheduler.next();

    assertThat(submitted)
        .isBetween(SeedRangeScheduler.HELD_PER_SLOT, SeedRangeScheduler.HELD_PER_SLOT * SLOTS);
    assertThat(drainFrom(1)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"JVM_LOST, true", "EXECUTOR_LOST, false"})
  void aRangeThatIsAlwaysLostIsHalvedDownToItsSeed(Status loss, boolean isViolation)
      throws IOException {
    cluster =
        request -> request.has(3_000) || request.has(3_001) ? new Reply(loss, "it died") : ANSWER;

    List<Fatal> fatal = drainFrom(0);

    assertThat(fatal).extracting(Fatal::position).containsExactly(3_000L, 3_001L);
    assertThat(fatal).allMatch(each -> each.trouble().isViolation() == isViolation);
    assertThat(reportedLost).hasSizeBetween(1, 2);
    assertThat(scheduler.unexplained()).isEmpty();
  }

  @Test
  void aSeedThatLosesItsOwnJvmOnceIsNotBlamed() throws IOException {
    AtomicBoolean wasAlone = new AtomicBoolean();
    cluster =
        request ->
            request.has(3_000)
                    && (request.range().size() > 1
                        || !request.hasOwnJvm()
                        || !wasAlone.getAndSet(true))
                ? new Reply(Status.JVM_LOST, "it died")
                : ANSWER;

    assertThat(drainFrom(0)).isEmpty();
    assertThat(wasAlone).isTrue();
    assertThat(scheduler.unexplained().orElseThrow().trouble().what()).contains("it died");
  }

  @Test
  void aSeedThatLosesItsExecutorOnlyBesideOthersIsNotBlamed() throws IOException {
    cluster =
        request -> {
          boolean isAlone = request.range().size() == 1 && running.isEmpty();
          return request.has(3_000) && !isAlone
              ? new Reply(Status.EXECUTOR_LOST, "it died")
              : ANSWER;
        };

    assertThat(drainFrom(0)).isEmpty();
    assertThat(scheduler.unexplained()).isEmpty();
  }

  @Test
  void aSeedThatRunsOutOfMemoryOnlyInASharedJvmIsNotBlamed() throws IOException {
    cluster =
        request ->
            request.has(3_000) && !request.hasOwnJvm()
                ? answer(
                    WorkerResponse.of(
                        WorkerResponse.Trouble.of(
                            3_000 - request.range().from(), "ran out of memory", true)))
                : ANSWER;

    assertThat(drainFrom(0)).isEmpty();
    assertThat(reportedLost).containsExactly(new Range(3_000, 1));
    assertThat(scheduler.unexplained()).map(Fatal::position).contains(3_000L);
  }

  @Test
  void theEarliestTroubleIsUnexplainedOnceItsSeedIsCounted() throws IOException {
    cluster =
        request ->
            (request.has(2) || request.has(7)) && !request.hasOwnJvm()
                ? answer(WorkerResponse.of(WorkerResponse.Trouble.of(0, "ran out of memory", true)))
                : ANSWER;

    scheduler.next();
    assertThat(reportedLost).contains(new Range(7, 1));
    assertThat(scheduler.unexplained()).isEmpty();

    assertThat(drainFrom(1)).isEmpty();
    assertThat(scheduler.unexplained()).map(Fatal::position).contains(2L);
  }

  @Test
  void aSeedThatWaitsIsBlamedOnlyIfItAlsoWaitsInItsOwnJvm() throws IOException {
    SeedRangeResult.HangSite site =
        new SeedRangeResult.HangSite(Hang.Code.HANDLER, Hang.Cause.WAITS, 0, 0, "");
    cluster =
        request -> {
          long waiting = request.has(1_000) && !request.hasOwnJvm() ? 1_000 : 3_000;
          return request.has(waiting)
              ? answer(
                  WorkerResponse.of(
                      WorkerResponse.Trouble.hang(waiting - request.range().from(), site)))
              : ANSWER;
        };

    assertThat(drainFrom(0)).extracting(Fatal::position).containsExactly(3_000L);
    assertThat(scheduler.unexplained()).isEmpty();
  }

  @Test
  void aRepeatedRangeCancelsAllOthersAndRunsAlone() throws IOException {
    while (running.isEmpty()) {
      assertThat(scheduler.next()).isPresent();
    }
    int before = submitted;

    scheduler.repeat(new Range(0, 1));

    assertThat(cancelled).isPositive();
    assertThat(scheduler.next())
        .get()
        .extracting(done -> ((Done) done).range())
        .isEqualTo(new Range(0, 1));
    assertThat(submitted).isEqualTo(before + 1);
    assertThat(drainFrom(1)).isEmpty();
  }

  @Test
  void aWorkerThatCannotRunAnythingEndsTheJob() {
    cluster = request -> answer(WorkerResponse.ofError("no such protocol"));

    assertThatThrownBy(scheduler::next).hasMessage("no such protocol");
  }

  /** Checks that all further positions arrive once and in order, and returns the fatal ones. */
  private List<Fatal> drainFrom(long first) throws IOException {
    List<Fatal> fatal = new ArrayList<>();
    long position = first;
    for (Optional<Outcome> next = scheduler.next(); next.isPresent(); next = scheduler.next()) {
      switch (next.get()) {
        case Done done -> {
          assertThat(done.range().from()).isEqualTo(position);
          position = done.range().end();
        }
        case Fatal seed -> {
          assertThat(seed.position()).isEqualTo(position++);
          fatal.add(seed);
        }
      }
    }
    assertThat(position).isEqualTo(COUNT);
    return fatal;
  }

  private static Reply answer(WorkerResponse answer) {
    return new Reply(Status.ANSWERED, answer.toJson());
  }

  private final class FakeJob implements SeedRangeScheduler.Job {
    @Override
    public WorkerRequest work(Range range) {
      Seeds seeds = new Seeds(range.from(), range.size());
      WorkerRequest.CampaignRange campaign =
          new WorkerRequest.CampaignRange("", seeds, Search.RANDOM, false, false);
      return new WorkerRequest(List.of(), 1, Optional.of(campaign), List.of());
    }

    @Override
    public void lost(Range range, String reason) {
      reportedLost.add(range);
    }

    @Override
    public boolean isCancelled() {
      return false;
    }
  }

  private final class FakeTasks implements RemoteTaskRunner {
    @Override
    public void connect() {}

    @Override
    public void ship(Path zip) {}

    /** The scheduler calls this in each round, so it answers one request. */
    @Override
    public int slots() {
      if (!running.isEmpty()) {
        Running latest = running.removeLast();
        latest.reply().accept(cluster.apply(latest));
      }
      return SLOTS;
    }

    @Override
    public void submit(List<Request> requests, BiConsumer<Integer, Reply> replies) {
      for (int i = 0; i < requests.size(); i++) {
        int index = i;
        Seeds seeds = WorkerRequest.parse(requests.get(i).text()).campaign().orElseThrow().seeds();
        running.add(
            new Running(
                new Range(seeds.first(), seeds.count()),
                requests.get(i).needsOwnJvm(),
                reply -> replies.accept(index, reply)));
        submitted++;
      }
    }

    @Override
    public void cancelAll() {
      cancelled += running.size();
      running.clear();
    }

    @Override
    public void close() {}
  }
}
