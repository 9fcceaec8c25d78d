package dev.faultline.protocols.coordination.service;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.ConsistencyValidation;
import dev.faultline.check.Ending;
import dev.faultline.check.FactObserver;
import dev.faultline.check.Finding;
import dev.faultline.check.HistoryChecker;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.Validation;
import dev.faultline.history.Operation;
import dev.faultline.protocols.coordination.CoordinationFact.Step;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The check {@code linearizable} of the service {@code tree}. It collects the changes that leaders
 * report, which include those of expiring sessions, and checks the history against their order.
 */
final class DataTreeLinearizabilityCheck implements Validation, FactObserver {
  /** The first report of each revision, from revision 1. */
  private final List<AppliedTreeChange> changes = new ArrayList<>();

  private Optional<String> unknownOrder = Optional.empty();

  @Override
  public String name() {
    return ConsistencyModel.LINEARIZABLE.key();
  }

  @Override
  public void on(Fact fact, NodeId node, long time, long event) {
    if (!(fact instanceof Step step) || unknownOrder.isPresent()) {
      return;
    }
    long next = changes.size() + 1L;
    if (step.revision() == next) {
      changes.add(new AppliedTreeChange(step, time));
    } else if (step.revision() > next) {
      unknownOrder =
          Optional.of(
              "the order of changes is unknown, because no leader reported revision " + next);
    } else if (!changes.get((int) step.revision() - 1).step().equals(step)) {
      unknownOrder =
          Optional.of(
              "the order of changes is unknown, because leaders reported different changes as revision "
                  + step.revision());
    }
  }

  @Override
  public Judgement judge(Ending ending) {
    return new ConsistencyValidation(new Checker(), ConsistencyModel.LINEARIZABLE).judge(ending);
  }

  private final class Checker implements HistoryChecker {
    @Override
    public List<ConsistencyModel> models() {
      return List.of(ConsistencyModel.LINEARIZABLE);
    }

    @Override
    public HistoryReport check(List<Operation> history, ConsistencyModel model) {
      if (unknownOrder.isPresent() || changes.isEmpty()) {
        return HistoryReport.undecided(
            model,
            history.size(),
            unknownOrder.orElse(
                "no leader reported a change to the tree, so results cannot be compared with its revisions"));
      }
      List<DataTreeOperationSpec> calls = DataTreeOperationSpec.byCompletion(history);

      Optional<Finding> finding =
          new RevisionOrderLinearizer(changes, calls)
              .findAnomaly()
              .or(() -> UnrequestedChangeFinder.find(changes, history));
      HistoryReport report = HistoryReport.of(model, calls.size(), finding.stream().toList());
      // This is a default check, and a load of barriers or groups alone is checked by invariants.
      return calls.isEmpty()
          ? report.withWarning(
              "No operation returned the state of the tree, so no result was checked for linearizability.")
          : report;
    }
  }
}
