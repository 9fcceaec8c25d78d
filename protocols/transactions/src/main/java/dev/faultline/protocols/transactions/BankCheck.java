package dev.faultline.protocols.transactions;

import dev.faultline.check.Ending;
import dev.faultline.check.HintedValidation;
import dev.faultline.check.LinearizabilityValidation;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.transactions.BankOperation.Transfer;
import dev.faultline.protocols.transactions.BankResult.Transferred;
import dev.faultline.trace.Fact;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The check {@code linearizable} of a bank.
 *
 * <p>Transfers connect all accounts and their amounts repeat, so the search for a linearization is
 * exponential in the number of unknown outcomes. This check first tries the order in which the
 * system committed the transfers. It verifies that order against the history, and so does not trust
 * the system. Only if the order fails does it search.
 */
final class BankCheck implements HintedValidation {
  private static final Transferred MOVED = new Transferred(true);

  private final CommitTimes commitTimes = new CommitTimes();

  private record Commit(Transfer transfer, long time) {}

  @Override
  public String name() {
    return LinearizabilityValidation.NAME;
  }

  @Override
  public void hint(Fact fact, long time) {
    commitTimes.on(fact, time);
  }

  @Override
  public Judgement judge(Ending ending) {
    List<Operation> history = ending.history();
    if (history.stream().noneMatch(BankCheck::returned)
        || !isLinearization(history, commitTimes.of(history))) {
      return new LinearizabilityValidation(new BankModel()).judge(history);
    }
    long checked = history.stream().filter(each -> returned(each) || mayHaveMoved(each)).count();
    return new Judgement(Verdict.PASS, checked, Optional.empty(), Optional.empty());
  }

  /**
   * Returns whether all results are right if the transfers take effect at these times, and each
   * audit or refusal at some time while it was open.
   *
   * @param times by the id of the operation; a transfer of unknown outcome without one has no
   *     effect
   */
  static boolean isLinearization(List<Operation> history, Map<Long, Long> times) {
    List<Commit> commits = new ArrayList<>();
    List<Operation> reads = new ArrayList<>();
    for (Operation operation : history) {
      Long time = times.get(operation.id());
      if (returned(operation) && !moved(operation)) {
        reads.add(operation);
      } else if (time != null && isWhileOpen(time, operation)) {
        commits.add(new Commit((Transfer) operation.operation(), time));
      } else if (moved(operation)) {
        return false;
      }
    }
    commits.sort(Comparator.comparingLong(Commit::time));
    reads.sort(Comparator.comparingLong(Operation::invoked));
    Replay replay = new Replay(reads);
    for (Commit commit : commits) {
      if (!replay.readUntil(commit.time()) || !replay.move(commit.transfer())) {
        return false;
      }
    }
    return replay.readUntil(Long.MAX_VALUE);
  }

  /** The invocation is excluded, because the process's previous operation may end at that time. */
  private static boolean isWhileOpen(long time, Operation operation) {
    return time > operation.invoked()
        && (mayHaveMoved(operation) || (moved(operation) && time <= operation.completed()));
  }

  private static boolean returned(Operation operation) {
    return operation.outcome() instanceof Outcome.Ok;
  }

  private static boolean moved(Operation operation) {
    return operation.operation() instanceof Transfer && hasResult(operation, MOVED);
  }

  private static boolean mayHaveMoved(Operation operation) {
    return operation.operation() instanceof Transfer
        && operation.outcome() instanceof Outcome.Unknown;
  }

  private static boolean hasResult(Operation operation, BankResult result) {
    return operation.outcome() instanceof Outcome.Ok<?> ok && ok.result().equals(result);
  }

  /** Executes transfers in order, and places each read in the first state that explains it. */
  private static final class Replay {
    /** Never iterated. */
    private final Map<String, Long> balances = new HashMap<>();

    private final Deque<Operation> notInvoked;
    private final List<Operation> unexplained = new ArrayList<>();

    Replay(List<Operation> readsByInvocation) {
      notInvoked = new ArrayDeque<>(readsByInvocation);
    }

    /** Returns false if a read that completes by this time is still unexplained. */
    boolean readUntil(long time) {
      while (!notInvoked.isEmpty() && notInvoked.getFirst().invoked() < time) {
        unexplained.add(notInvoked.removeFirst());
      }
      unexplained.removeIf(read -> hasResult(read, resultOf((BankOperation) read.operation())));
      return unexplained.stream().noneMatch(read -> read.completed() <= time);
    }

    /** Returns false if the funds do not suffice. */
    boolean move(Transfer transfer) {
      boolean isCovered = resultOf(transfer).equals(MOVED);
      balances.put(transfer.from(), balance(transfer.from()) - transfer.amount());
      balances.put(transfer.to(), balance(transfer.to()) + transfer.amount());
      return isCovered;
    }

    private BankResult resultOf(BankOperation operation) {
      return BankModel.result(operation, this::balance);
    }

    private long balance(String account) {
      return balances.getOrDefault(account, BankOperation.OPENING);
    }
  }
}
