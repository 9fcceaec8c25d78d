package dev.faultline.histories.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Finding;
import dev.faultline.check.HistoryChecker;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.LinearizabilityChecker;
import dev.faultline.check.Verdict;
import dev.faultline.histories.model.CounterOperation.Count;
import dev.faultline.histories.model.QueueOperation.Dequeue;
import dev.faultline.histories.model.QueueOperation.Drain;
import dev.faultline.histories.model.QueueOperation.Enqueue;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.service.RegisterOperation;
import dev.faultline.service.RegisterResult;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FindingsTest {
  private static final Done DONE = new Done();

  private final List<Operation> history = new ArrayList<>();

  @Test
  void anElementIsLostUnlessALaterReadHasIt() {
    then(new SetOperation.Add(1), DONE);
    then(new SetOperation.Read(), elements());
    assertThat(finding(TestedType.SET))
        .isEqualTo("lost-element: O1 added 1, then O2 did not see 1.");
    then(new SetOperation.Read(), elements(1));
    assertThat(finding(TestedType.SET)).startsWith("stale-read");
  }

  @Test
  void aReadOfASetIsAtomic() {
    then(new SetOperation.Add(1), DONE);
    then(new SetOperation.Add(2), DONE);
    add(new SetOperation.Read(), new Outcome.Ok<>(elements(2)), 0, 99);
    assertThat(finding(TestedType.SET))
        .isEqualTo("lost-or-reordered-write: O1 added 1, then O2 added 2, but O3 saw 2 and not 1.");
  }

  @Test
  void aSetHasEachElementOnce() {
    then(new SetOperation.Add(1), DONE);
    then(new SetOperation.Read(), elements(1, 1));
    assertThat(finding(TestedType.SET)).isEqualTo("duplicate-element: O1 saw 1 twice.");
  }

  @Test
  void onlyAFifoQueueMustKeepTheOrder() {
    then(new Enqueue(1), DONE);
    then(new Enqueue(2), DONE);
    then(new Drain(), elements(2, 1));
    assertThat(finding(TestedType.QUEUE))
        .isEqualTo(
            "reordered-elements: O1 enqueued 1, then O2 enqueued 2, but O3 dequeued 2 and only later O3 dequeued 1.");
    assertThat(check(TestedType.UNORDERED_QUEUE).verdict()).isEqualTo(Verdict.PASS);
  }

  @Test
  void eachDequeueThatTimedOutExplainsOneMissingElement() {
    then(new Enqueue(1), DONE);
    then(new Enqueue(2), DONE);
    then(new Drain(), elements());
    add(new Dequeue(), new Outcome.Unknown<>(), 0, 1);
    assertThat(finding(TestedType.QUEUE)).startsWith("lost-element");
    add(new Dequeue(), new Outcome.Unknown<>(), 0, 1);
    assertThat(check(TestedType.QUEUE).verdict()).isEqualTo(Verdict.PASS);
    assertThat(check(TestedType.QUEUE).warnings())
        .singleElement()
        .asString()
        .startsWith("No dequeue returned 2 of");
  }

  @Test
  void anAdditionThatTimedOutCountsOnceItWasRead() {
    add(new CounterOperation.Add(5), new Outcome.Unknown<>(), 0, 1);
    then(new CounterOperation.Read(), new Count(5));
    then(new CounterOperation.Add(2), DONE);
    then(new CounterOperation.Read(), new Count(5));
    assertThat(finding(TestedType.COUNTER))
        .isEqualTo(
            "stale-read: O1 read 5, and with the additions since then the value was at least 7, but O2 read 5.");
  }

  @Test
  void aCounterCannotExceedItsAdditions() {
    then(new CounterOperation.Add(2), DONE);
    then(new CounterOperation.Read(), new Count(4));
    assertThat(finding(TestedType.COUNTER)).endsWith("at most 2, but O1 read 4.");
  }

  @Test
  void keysAreIndependentAndFindingsNameTheirs() {
    HistoryChecker checker = new PerKeyChecker(new LinearizabilityChecker(new MutexModel(false)));
    for (String key : List.of("a", "b", "b")) {
      then(new Keyed(key, new MutexOperation.Acquire()), DONE);
    }
    HistoryReport report = checker.check(history, ConsistencyModel.LINEARIZABLE);
    Finding finding = report.findings().getFirst();
    assertThat(report.operations()).isEqualTo(3);
    assertThat(finding.summary())
        .isEqualTo("Key b: O1 acquired the lock, and O2 acquired the lock while it was held.");
    assertThat(finding.witnesses())
        .map(Finding.Witness::operation)
        .isEqualTo(history.subList(1, 3));
  }

  @Test
  void aStaleReadNamesLabelsAndTheirOrder() {
    then(new RegisterOperation.Write("a"), new RegisterResult.Written());
    then(new RegisterOperation.Read(), new RegisterResult.Found(Optional.empty()));
    assertThat(finding(TestedType.REGISTER))
        .isEqualTo("stale-read: O1 wrote a, then O2 read nothing.");
    assertThat(check(TestedType.REGISTER).findings().getFirst().dependencies())
        .map(Finding.Dependency::explanation)
        .containsExactly("O1 completed before O2 was invoked");
  }

  @Test
  void aHistoryWithoutResultsPassesWithAWarning() {
    add(new RegisterOperation.Write("a"), new Outcome.Failed<>("refused"), 0, 1);
    assertThat(check(TestedType.REGISTER).verdict()).isEqualTo(Verdict.PASS);
    assertThat(check(TestedType.REGISTER).warnings()).hasSize(1);
  }

  @Test
  void theLimitOfStepsGivesUndecided() {
    LinearizabilityChecker checker = new LinearizabilityChecker(TestedType.MUTEX.model);
    HistoryReport report =
        checker
            .withMaxSteps(10)
            .check(RandomHistory.realistic(TestedType.MUTEX, 1, 100, 2, id -> false));
    assertThat(report.verdict()).isEqualTo(Verdict.UNDECIDED);
    assertThat(report.reason()).get().asString().endsWith("limit of 10 steps");
    assertThatIllegalArgumentException().isThrownBy(() -> checker.withMaxSteps(0));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> checker.check(history, ConsistencyModel.CAUSAL));
  }

  private static Elements elements(Integer... values) {
    return new Elements(List.of(values));
  }

  private void then(Record request, Record result) {
    add(request, new Outcome.Ok<>(result), 10L * history.size(), 10L * history.size() + 5);
  }

  private void add(Record request, Outcome<?> outcome, long from, long to) {
    int id = history.size();
    history.add(new Operation(id, NodeId.of("c" + id), id, request, outcome, from, from, to));
  }

  private HistoryReport check(TestedType type) {
    return new LinearizabilityChecker(type.model).check(history);
  }

  private String finding(TestedType type) {
    Finding finding = check(type).findings().getFirst();
    return finding.type() + ": " + finding.summary();
  }
}
