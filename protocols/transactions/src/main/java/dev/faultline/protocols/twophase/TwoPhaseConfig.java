package dev.faultline.protocols.twophase;

import dev.faultline.protocols.business.Step;
import dev.faultline.protocols.business.WorkflowDefinition;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.protocols.transactions.commitment.LockPolicy;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.DefinesWork;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Require;
import dev.faultline.values.ServiceSetting;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The configuration of two-phase commit. */
@UnknownKeyHint(
    keys = "heartbeat",
    advice =
        "set electionTimeout; a leader of the replicated coordinator sends three heartbeats within its minimum")
@UnknownKeyHint(
    keys = "failureTimeout",
    advice =
        "set timeout, the coordinator's wait for participants, or electionTimeout for a replicated coordinator")
public record TwoPhaseConfig(
    @About(
            "How the coordinator is deployed: with alone, n1 coordinates and nothing is decided while it is down; with raft or multi-paxos, several servers replicate the decisions and their leader coordinates.")
        Coordination coordinator,
    @About("The number of coordinator replicas, with raft or multi-paxos; at least 1.")
        int replicas,
    @About(
            "The election timeout of the coordinator replicas; above 0. A leader sends three"
                + " heartbeats within its minimum.")
        DurationRange electionTimeout,
    @About(
            "How lock conflicts are handled: wait-die waits for younger transactions and aborts"
                + " on a conflict with an older one, time-limit waits until the coordinator times"
                + " out, or a participant that has voted asks for the decision (inquiry).")
        LockPolicy locks,
    @About(
            "How long the coordinator waits for reads or votes before it aborts, and for"
                + " acknowledgements before it resends a decision; above 0. On a slow network the"
                + " default is four round trips.")
        Duration timeout,
    @About(
            "How long a participant is in doubt before it asks for the decision, and between"
                + " such inquiries; above 0. With a serviceTime, inquiries back off so that they do not overload the coordinator. On a slow network the default is three round trips,"
                + " because a participant that is asked before it has voted aborts.")
        Duration inquiry,
    @About("How long a client backs off before it retries an aborted transaction.")
        @Alias("backoff")
        DurationRange backOff,
    @About(
            "How long a client waits for a response before it retries; above 0. On a slow"
                + " network the default is six round trips.")
        Duration clientRetry,
    @About(SharedSettings.COMPACT_EVERY) @Alias("snapshotEvery") Optional<Integer> compactEvery,
    @About(
            "The isolation level: serializable locks what it reads and writes; snapshot-isolation"
                + " reads a snapshot and allows write skew; read-committed also allows lost updates"
                + " and read skew.")
        Isolation isolation,
    @ServiceSetting
        @About(
            "The services of the steps, assigned round robin to the participants; those of saga if omitted.")
        Optional<List<String>> services,
    @ServiceSetting
        @About(
            "The steps of each order, for the service orders. They run in one transaction, which holds their locks until the decision; undo, pivot and undoFails have no effect here. Without services, steps and initialBalance, an order is one prepare request for the built-in shop.")
        Optional<List<Step>> steps,
    @ServiceSetting
        @DefinesWork
        @About("The initial balance of every resource of the steps; 100 if omitted.")
        Optional<Long> initialBalance,
    @About(
            "How long a step without within may take, including its wait for locks, before the order is rolled back; above 0. If omitted, 1s or twice the timeout, whichever is longer.")
        Optional<Duration> stepTimeout) {
  /** The default of a saga, so that the same steps time out alike. */
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(1);

  public static final TwoPhaseConfig DEFAULT =
      new TwoPhaseConfig(
          Coordination.ALONE,
          3,
          RaftConfig.DEFAULT.electionTimeout(),
          LockPolicy.WAIT_DIE,
          Duration.ofMillis(200),
          Duration.ofMillis(100),
          DurationRange.parse("5ms..30ms"),
          Duration.ofMillis(500),
          Optional.empty(),
          Isolation.SERIALIZABLE,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  public TwoPhaseConfig {
    Require.atLeast(1, "replicas", replicas);
    Require.positive("electionTimeout", electionTimeout.min());
    Require.positive("timeout", timeout);
    Require.positive("inquiry", inquiry);
    Require.positive("clientRetry", clientRetry);
    SharedSettings.checkCompactEvery(compactEvery);
    services = services.map(List::copyOf);
    steps = steps.map(List::copyOf);
    initialBalance.ifPresent(balance -> Require.atLeast(0, "initialBalance", balance));
    stepTimeout.ifPresent(limit -> Require.positive("stepTimeout", limit));
  }

  /** Returns the defaults for a network with this round-trip time. */
  public static TwoPhaseConfig fitting(Duration roundTrip) {
    return new TwoPhaseConfig(
        DEFAULT.coordinator,
        DEFAULT.replicas,
        DEFAULT.electionTimeout,
        DEFAULT.locks,
        Waits.fitting(DEFAULT.timeout, 4, roundTrip),
        Waits.fitting(DEFAULT.inquiry, 3, roundTrip),
        DEFAULT.backOff,
        Waits.fitting(DEFAULT.clientRetry, 6, roundTrip),
        Optional.empty(),
        Isolation.SERIALIZABLE,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  public int coordinators() {
    return coordinator == Coordination.ALONE ? 1 : replicas;
  }

  /** Returns the scenario's own workflow; empty if it states no part of one. */
  public Optional<WorkflowDefinition> business() {
    return services.isEmpty() && steps.isEmpty() && initialBalance.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new WorkflowDefinition(
                services.orElse(WorkflowDefinition.SERVICES),
                steps.orElse(WorkflowDefinition.STEPS),
                initialBalance.orElse(WorkflowDefinition.OPENING)));
  }

  Duration effectiveStepTimeout() {
    return stepTimeout.orElseGet(
        () -> Collections.max(List.of(STEP_TIMEOUT, timeout.multipliedBy(2))));
  }
}
