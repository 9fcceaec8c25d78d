package dev.faultline.hosting;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.disk.DiskSettings;
import dev.faultline.fixtures.Runs;
import dev.faultline.fixtures.Stage;
import dev.faultline.fixtures.Stage.Message;
import dev.faultline.fixtures.Stage.Note;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What a library finds on a simulated machine. */
class HostTest {
  private static final NodeId N2 = NodeId.of("n2");

  private final Stage stage = new Stage();
  private Simulation simulation;
  private Host<Message> host;

  /** Begins a run in which {@code n1} is the host of what the test does with it. */
  private ScheduledExecutorService open(Runs runs) {
    simulation = stage.play(runs.nodes(2));
    host = new Host<>(stage.context("n1"));
    return host.executor();
  }

  private void run(long millis) {
    simulation.runUntil(Duration.ofMillis(millis));
  }

  @Test
  @DisplayName("tasks of a handler run after its own code, in order, at the same event")
  void executes() {
    stage.reacting((context, from, message) -> {
      ScheduledExecutorService executor = new Host<>(context).executor();
      executor.execute(() -> {
        stage.note("first");
        executor.execute(() -> stage.note("third"));
      });
      executor.submit(() -> stage.note("second"));
      stage.note("own code");
    });
    open(new Runs());
    stage.say("n2", "n1", "go");
    run(10);
    assertThat(stage.log())
        .containsExactly(
            "1ms n1 hears go from n2", "1ms own code", "1ms first", "1ms second", "1ms third");
  }

  @Test
  @DisplayName("scheduled tasks run when they are due, again or not at all when they are cancelled")
  void schedules() {
    ScheduledExecutorService executor = open(new Runs());
    executor.schedule(() -> stage.note("once"), 3, TimeUnit.MILLISECONDS);
    ScheduledFuture<?> rate =
        executor.scheduleAtFixedRate(() -> stage.note("again"), 4, 5, TimeUnit.MILLISECONDS);
    ScheduledFuture<?> never =
        executor.schedule(() -> stage.note("never"), 6, TimeUnit.MILLISECONDS);
    run(5);
    assertThat(rate.getDelay(TimeUnit.MILLISECONDS)).isEqualTo(4);
    never.cancel(false);
    run(15);
    rate.cancel(false);
    run(30);
    assertThat(stage.log()).containsExactly("3ms once", "4ms again", "9ms again", "14ms again");
  }

  @Test
  @DisplayName("a timer is called after the class of the task that it runs")
  void names() {
    assertThat(TimerPool.name(new Reminder())).isEqualTo("Reminder");
    assertThat(TimerPool.name((Runnable) () -> {})).isEqualTo("HostTest");
  }

  private static final class Reminder implements Runnable {
    @Override
    public void run() {}
  }

  @Test
  @DisplayName("after a shutdown nothing new is taken, and what repeats ends")
  void shutsDown() {
    ScheduledExecutorService executor = open(new Runs());
    executor.schedule(() -> stage.note("once"), 3, TimeUnit.MILLISECONDS);
    executor.scheduleWithFixedDelay(() -> stage.note("again"), 1, 1, TimeUnit.MILLISECONDS);
    run(2);
    executor.shutdown();
    assertThat(executor.isTerminated()).isFalse();
    assertThatThrownBy(() -> executor.execute(() -> {}))
        .isInstanceOf(RejectedExecutionException.class);
    run(10);
    assertThat(executor.isTerminated()).isTrue();
    assertThat(stage.log()).containsExactly("1ms again", "2ms again", "3ms once");
  }

  @Test
  @DisplayName("what was to run now belongs to those that a shutdown waits for, or gives back")
  void shutsDownWithTasks() {
    stage.reacting((context, from, message) -> {
      ScheduledExecutorService executor = new Host<>(context).executor();
      Runnable second = () -> stage.note("second");
      executor.execute(() -> {
        executor.shutdown();
        stage.note("terminated " + executor.isTerminated());
        stage.note("given back " + executor.shutdownNow().equals(List.of(second)));
      });
      executor.execute(second);
    });
    open(new Runs());
    stage.say("n2", "n1", "go");
    run(10);
    assertThat(stage.log())
        .containsExactly("1ms n1 hears go from n2", "1ms terminated false", "1ms given back true");
  }

  @Test
  @DisplayName("a scheduled task that shuts everything down is not among those that never ran")
  void shutsDownFromWithin() {
    ScheduledExecutorService executor = open(new Runs());
    executor.schedule(
        () -> stage.note("left " + executor.shutdownNow().size()), 1, TimeUnit.MILLISECONDS);
    executor.schedule(() -> stage.note("never"), 2, TimeUnit.MILLISECONDS);
    run(10);
    assertThat(stage.log()).containsExactly("1ms left 1");
    assertThat(executor.isTerminated()).isTrue();
  }

  @Test
  @DisplayName("a task that cancels itself does not interrupt the thread of the run")
  void cancelsItself() {
    ScheduledExecutorService executor = open(new Runs());
    List<ScheduledFuture<?>> own = new ArrayList<>();
    own.add(
        executor.scheduleAtFixedRate(
            () -> {
              stage.note("once");
              own.getFirst().cancel(true);
            },
            1,
            1,
            TimeUnit.MILLISECONDS));
    run(10);
    assertThat(Thread.interrupted()).isFalse();
    assertThat(own.getFirst().isCancelled()).isTrue();
    assertThat(stage.log()).containsExactly("1ms once");
  }

  @Test
  @DisplayName("a task that nobody's handler gives runs in one of its own")
  void executesBetweenHandlers() {
    ScheduledExecutorService executor = open(new Runs());
    run(2);
    executor.execute(() -> stage.note("at once"));
    stage.say("n2", "n1", "later");
    run(10);
    assertThat(stage.log()).containsExactly("2ms at once", "3ms n1 hears later from n2");
  }

  @Test
  @DisplayName("a task that throws is a violation of its node, like a handler that throws")
  void throwing() {
    stage.reacting((context, from, message) ->
        new Host<>(context)
            .executor()
            .execute(() -> {
              throw new IllegalStateException("out of luck");
            }));
    open(new Runs());
    stage.say("n2", "n1", "go");
    run(10);
    assertThat(simulation.finish().violations())
        .extracting(violation -> violation.message())
        .containsExactly(
            "n1 threw java.lang.IllegalStateException: out of luck while handling Note");
  }

  @Test
  @DisplayName("a crash ends tasks and flushes of a life")
  void crashes() {
    ScheduledExecutorService executor =
        open(new Runs().faults(List.of(fault("crash", 5, 5, crash("n1")))));
    executor.schedule(() -> stage.note("too late"), 6, TimeUnit.MILLISECONDS);
    run(20);
    assertThat(stage.log()).isEmpty();
  }

  @Test
  @DisplayName("a future's time limit is virtual, and its stages run in handlers")
  void futures() {
    open(new Runs());
    CompletableFuture<String> late = host.future();
    late.orTimeout(2, TimeUnit.MILLISECONDS)
        .exceptionally(thrown -> thrown.getClass().getSimpleName())
        .thenAcceptAsync(stage::note);
    CompletableFuture<String> early = host.future();
    early.completeOnTimeout("nothing", 4, TimeUnit.MILLISECONDS).thenAccept(stage::note);
    host.executor().schedule(() -> early.complete("something"), 3, TimeUnit.MILLISECONDS);
    run(20);
    assertThat(late).isCompletedExceptionally();
    assertThat(stage.log())
        .containsExactly("2ms " + TimeoutException.class.getSimpleName(), "3ms something");
  }

  @Test
  @DisplayName("futures keep their time limits when the executor is shut down")
  void futuresOutliveTheExecutor() {
    ScheduledExecutorService executor = open(new Runs());
    CompletableFuture<String> before = host.future();
    before.completeOnTimeout("before", 1, TimeUnit.MILLISECONDS).thenAcceptAsync(stage::note);
    executor.shutdownNow();
    CompletableFuture<String> after = host.future();
    after.completeOnTimeout("after", 2, TimeUnit.MILLISECONDS).thenAcceptAsync(stage::note);
    run(10);
    assertThat(stage.log()).containsExactly("1ms before", "2ms after");
  }

  @Test
  @DisplayName("waiting for what is not done throws instead of never returning")
  void waiting() {
    ScheduledExecutorService executor = open(new Runs());
    CompletableFuture<String> future = host.future();
    ScheduledFuture<String> task = executor.schedule(() -> "done", 1, TimeUnit.MILLISECONDS);
    assertThatIllegalStateException()
        .isThrownBy(future::join)
        .withMessageContaining("whenComplete");
    assertThatIllegalStateException().isThrownBy(() -> future.thenApply(String::length).get());
    assertThatIllegalStateException().isThrownBy(task::get);
    assertThatIllegalStateException().isThrownBy(() -> executor.invokeAny(List.of(() -> "first")));
    run(2);
    assertThat(task.resultNow()).isEqualTo("done");
  }

  @Test
  @DisplayName("what is sent after a flush leaves when the disk is done, in order")
  void flushes() {
    open(new Runs().disk(DiskSettings.DEFAULT));
    host.send(N2, new Note("before"));
    host.flush();
    host.send(N2, new Note("first"));
    host.send(N2, new Note("second"));
    run(1);
    assertThat(stage.log()).containsExactly("1ms n2 hears before from n1");
    run(20);
    assertThat(stage.log())
        .extracting(line -> line.replaceFirst(".* hears ", ""))
        .containsExactly("before from n1", "first from n1", "second from n1");
  }

  @Test
  @DisplayName("whatever the order in which stores finish, nothing leaves before an earlier flush")
  void flushesOfSeveralStores() {
    open(new Runs());
    List<Runnable> durable = new ArrayList<>();
    host.flush(durable::add);
    host.send(N2, new Note("first"));
    host.flush(durable::add);
    host.send(N2, new Note("second"));
    host.flush(Runnable::run);
    durable.getLast().run();
    run(5);
    assertThat(stage.log()).isEmpty();
    durable.getFirst().run();
    run(10);
    assertThat(stage.log())
        .containsExactly("6ms n2 hears first from n1", "6ms n2 hears second from n1");
  }

  @Test
  @DisplayName("clock and chance are those of the run: the same again for the same seed")
  void clockAndChance() {
    open(new Runs().seed(7));
    run(3);
    long first = host.random().nextLong();
    long time = host.clock().millis();
    open(new Runs().seed(7));
    run(3);
    assertThat(host.random().nextLong()).isEqualTo(first);
    assertThat(host.clock().millis()).isEqualTo(time);
    run(9);
    assertThat(host.clock().millis()).isEqualTo(time + 6);
  }
}
