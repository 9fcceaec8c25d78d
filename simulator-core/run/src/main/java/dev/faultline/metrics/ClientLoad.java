package dev.faultline.metrics;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.history.RunMeasurements;
import dev.faultline.history.UnsentReason;
import dev.faultline.values.NodeId;
import dev.faultline.workload.PlannedOperation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Whether the clients of a run kept up with the offered load; operations that arrive too fast queue
 * until they time out. The number of clients needed can be estimated only from a history of clients
 * with one operation at a time.
 *
 * @param clients the number of clients that had operations
 * @param rate the scheduled operations per second of all clients together
 * @param neverStarted operations that never started because their client was busy with others that
 *     succeeded
 * @param clientsNeeded the number of clients that would sustain this rate; 0 if there were enough
 *     or it is unknown
 * @param rateCarried the operations per second that the run's clients can sustain; infinite if that
 *     was enough
 */
public record ClientLoad(
    int clients, double rate, long neverStarted, int clientsNeeded, double rateCarried) {
  private static final double NANOS_PER_SECOND = 1e9;

  /** The factor by which the search for a sufficient number of clients grows in each step. */
  private static final double STEP = 1.1;

  /** The safety factor on the estimated number of clients, because other seeds may need more. */
  private static final double MARGIN = 1.25;

  /** The load and timings of one client. */
  private static final class Client {
    private final SustainableLoadEstimator load = new SustainableLoadEstimator();
    private final List<Long> serviceTimes = new ArrayList<>();
    private int ended;
    private int neverStarted;
    private boolean hasWaited;
    private long busyUntil;
    private boolean hadSeveralOpen;

    private void add(Operation operation, long until) {
      ended++;
      if (operation.isClientBusy()) {
        neverStarted++;
      }
      if (operation.completed() > operation.invoked()) {
        load.started(operation);
        hadSeveralOpen |= operation.invoked() < busyUntil;
        busyUntil = operation.completed();
      }
      if (operation.outcome() instanceof Outcome.Ok<?> && operation.completed() < until) {
        serviceTimes.add(operation.completed() - operation.invoked());
        hasWaited |= operation.invoked() > operation.intended();
      }
    }

    /** Returns whether operations timed out in this client's queue, or a backlog was left. */
    private boolean isOverloaded(long until) {
      return neverStarted > 0
          || (ended < load.count()
              && hasWaited
              && load.count() * (double) median(serviceTimes) >= until);
    }
  }

  /**
   * Measures the clients' load from a history.
   *
   * @param due the operations as they were scheduled
   * @param history every operation, by invocation
   * @param until operations that were scheduled later are left out, virtual nanoseconds
   */
  public static ClientLoad of(List<PlannedOperation> due, List<Operation> history, long until) {
    Map<NodeId, Client> clients = new LinkedHashMap<>();
    long count = 0;
    for (PlannedOperation planned : due) {
      if (planned.at().toNanos() < until) {
        clients
            .computeIfAbsent(planned.client(), client -> new Client())
            .load
            .due(planned.at().toNanos());
        count++;
      }
    }
    for (Operation operation : history) {
      Client client = clients.get(operation.client());
      if (client != null
          && operation.intended() < until
          && !operation.isUnsent(UnsentReason.LOAD_ENDED)) {
        client.add(operation, until);
      }
    }
    return of(List.copyOf(clients.values()), count * NANOS_PER_SECOND / Math.max(1, until), until);
  }

  /** Like {@link #of(List, List, long)}, but computed once for the run of these readings. */
  public static ClientLoad of(
      List<PlannedOperation> due, List<Operation> history, long until, RunMeasurements readings) {
    return RunAnalyses.once(
        ClientLoad.class, readings, List.of(due, history, until), () -> of(due, history, until));
  }

  private static ClientLoad of(List<Client> clients, double rate, long until) {
    List<Client> overloaded =
        clients.stream().filter(client -> client.isOverloaded(until)).toList();
    long neverStarted = overloaded.stream().mapToLong(client -> client.neverStarted).sum();
    if (overloaded.isEmpty() || clients.stream().anyMatch(client -> client.hadSeveralOpen)) {
      return withoutEstimate(clients.size(), rate, neverStarted);
    }
    int needed = clientsNeeded(clients.size(), overloaded);
    return new ClientLoad(
        clients.size(), rate, neverStarted, needed, rate * clients.size() / needed);
  }

  /** Returns a result for runs in which no more clients are needed, or the number is unknown. */
  public static ClientLoad withoutEstimate(int clients, double rate, long neverStarted) {
    return new ClientLoad(clients, rate, neverStarted, 0, Double.POSITIVE_INFINITY);
  }

  /** Estimates the number of clients at which every overloaded client would keep up. */
  private static int clientsNeeded(int clients, List<Client> overloaded) {
    int most =
        clients * overloaded.stream().mapToInt(client -> client.load.count()).max().orElse(1);
    int needed = clients + 1;
    while (needed < most && !areEnough((double) clients / needed, overloaded)) {
      needed = (int) Math.ceil(needed * STEP);
    }
    return (int) Math.ceil(needed * MARGIN);
  }

  private static boolean areEnough(double share, List<Client> overloaded) {
    return overloaded.stream().allMatch(client -> client.load.canSustain(share));
  }

  private static long median(List<Long> values) {
    long[] sorted = values.stream().mapToLong(Long::longValue).sorted().toArray();
    return sorted.length == 0 ? 0 : sorted[(sorted.length - 1) / 2];
  }

  /** Returns whether the load exceeded what the clients could sustain. */
  public boolean isTooMuch() {
    return clientsNeeded > 0;
  }
}
