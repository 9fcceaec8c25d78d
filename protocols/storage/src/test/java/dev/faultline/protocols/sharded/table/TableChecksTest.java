package dev.faultline.protocols.sharded.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Finding;
import dev.faultline.check.HistoryReport;
import dev.faultline.check.Verdict;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.metrics.StalenessCollector;
import dev.faultline.protocols.sharded.config.TableSettings;
import dev.faultline.protocols.sharded.placement.Interval;
import dev.faultline.protocols.sharded.placement.Position;
import dev.faultline.protocols.sharded.table.TableOperation.CompareAndSet;
import dev.faultline.protocols.sharded.table.TableOperation.Delete;
import dev.faultline.protocols.sharded.table.TableOperation.Get;
import dev.faultline.protocols.sharded.table.TableOperation.GetRow;
import dev.faultline.protocols.sharded.table.TableOperation.MultiGet;
import dev.faultline.protocols.sharded.table.TableOperation.Put;
import dev.faultline.protocols.sharded.table.TableOperation.Scan;
import dev.faultline.protocols.sharded.table.TableResult.CellValue;
import dev.faultline.protocols.sharded.table.TableResult.Cells;
import dev.faultline.protocols.sharded.table.TableResult.Found;
import dev.faultline.protocols.sharded.table.TableResult.Missing;
import dev.faultline.protocols.sharded.table.TableResult.Partial;
import dev.faultline.protocols.sharded.table.TableResult.Swapped;
import dev.faultline.protocols.sharded.table.TableResult.Written;
import dev.faultline.service.MultiPartOperationChecker;
import dev.faultline.service.Service;
import dev.faultline.values.DataSize;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TableChecksTest {
  private static final TableService SERVICE =
      new TableService(new TableSettings(List.of("a", "b"), 2, new DataSize(1), 10, 5));
  private static final Scan SCAN = new Scan("k1", "k10", "a");
  private static final CellValue K1 = new CellValue("k1", "a", PreloadedRows.VALUE);
  private static final CellValue K2 = new CellValue("k2", "a", PreloadedRows.VALUE);
  private static final CellValue K9 = new CellValue("k9", "a", "x");

  private final List<Operation> history = new ArrayList<>();

  private void add(Record operation, Outcome<?> outcome) {
    long start = 10L * history.size();
    history.add(
        new Operation(
            history.size(),
            NodeId.of("c1"),
            history.size(),
            operation,
            outcome,
            start,
            start,
            start + 5));
  }

  private void write(Record operation) {
    add(operation, new Outcome.Ok<>(new Written()));
  }

  private static Cells cells(CellValue... cells) {
    return new Cells(List.of(cells));
  }

  private HistoryReport check(Service service, ConsistencyModel model) {
    return service.checkers().getFirst().check(history, model);
  }

  private boolean allows(Record operation, TableResult result) {
    add(operation, new Outcome.Ok<>(result));
    Verdict verdict = check(SERVICE, ConsistencyModel.LINEARIZABLE).verdict();
    history.removeLast();
    assertThat(verdict).isNotEqualTo(Verdict.UNDECIDED);
    return verdict == Verdict.PASS;
  }

  @Test
  void aScanReturnsExactlyTheCellsOfItsRange() {
    write(new Put("k9", "a", "x"));
    write(new Put("k10", "a", "y"));
    assertThat(allows(SCAN, cells(K1, K2, K9))).isTrue();
    assertThat(allows(SCAN, cells(K1, K2))).isFalse();
    assertThat(allows(SCAN, cells(K1, K9))).isFalse();
    assertThat(allows(SCAN, cells(K1, K2, K2, K9))).isFalse();
    assertThat(allows(SCAN, cells(K1, K2, K9, new CellValue("k10", "a", "y")))).isFalse();
    assertThat(allows(SCAN, cells(K1, K2, K9, new CellValue("k3", "a", PreloadedRows.VALUE))))
        .isFalse();
  }

  @Test
  void aDeleteRemovesOneColumn() {
    write(new Delete("k1", "b"));
    assertThat(allows(new GetRow("k1"), cells(K1))).isTrue();
    assertThat(allows(new GetRow("k1"), cells())).isFalse();
    assertThat(allows(new Get("k1", "b"), new Found(Optional.of(PreloadedRows.VALUE)))).isFalse();
  }

  @Test
  void aWriteOfUnknownOutcomeMayAppearButNotDisappear() {
    MultiGet many = new MultiGet(List.of("k1", "k9"), "a");
    add(new Put("k9", "a", "x"), new Outcome.Unknown<>());
    assertThat(allows(many, cells(K1))).isTrue();
    add(many, new Outcome.Ok<>(cells(K1, K9)));
    assertThat(allows(many, cells(K1, K9))).isTrue();
    assertThat(allows(many, cells(K1))).isFalse();
  }

  @Test
  void compareAndSetSeesPreloadedValues() {
    assertThat(allows(new CompareAndSet("k2", "a", PreloadedRows.VALUE, "x"), new Swapped(true)))
        .isTrue();
    assertThat(allows(new CompareAndSet("k2", "a", PreloadedRows.VALUE, "x"), new Swapped(false)))
        .isFalse();
    assertThat(allows(new CompareAndSet("k3", "a", PreloadedRows.VALUE, "x"), new Swapped(true)))
        .isFalse();
  }

  @Test
  void aPartialAnswerMayOmitOnlyWhatItNames() {
    Interval fromK2 = new Interval(Position.of("k2", false), Position.MAX);
    List<Missing> missing = List.of(new Missing(List.of("a"), fromK2, false));
    assertThat(allows(SCAN, new Partial(List.of(K1), missing))).isTrue();
    assertThat(allows(SCAN, new Partial(List.of(), missing))).isFalse();
    assertThat(allows(new GetRow("k2"), new Partial(List.of(), missing))).isFalse();
  }

  @Test
  void aStaleScanIsNamedAndMeasuredEvenWithoutTheSettings() {
    write(new Put("k2", "a", "x"));
    add(SCAN, new Outcome.Ok<>(cells(K1, K2)));
    Service installed = new TableService();
    assertThat(check(installed, ConsistencyModel.LINEARIZABLE).findings().getFirst().witnesses())
        .map(Finding.Witness::operation)
        .containsExactlyInAnyOrderElementsOf(history);
    assertThat(check(installed, ConsistencyModel.CAUSAL).verdict()).isEqualTo(Verdict.PASS);
    StalenessCollector staleness = new StalenessCollector(installed, 0, 100);
    staleness.onHistory(history);
    assertThat(staleness.measure(100).value("staleness.share").orElseThrow().amount())
        .isEqualTo(0.5);
  }

  @Test
  void theStepLimitAndTheSettleTimeApply() {
    MultiPartOperationChecker checker = new MultiPartOperationChecker(SERVICE);
    List.of("x", "y", "x").forEach(value -> write(new Put("k9", "a", value)));
    add(SCAN, new Outcome.Ok<>(cells(K1, K2, K9)));
    assertThat(checker.withMaxSteps(1).check(history, ConsistencyModel.LINEARIZABLE).verdict())
        .isEqualTo(Verdict.UNDECIDED);
    add(SCAN, new Outcome.Ok<>(cells(K1, K2)));
    assertThat(
            checker
                .withSettleTime(Duration.ZERO)
                .check(history, ConsistencyModel.EVENTUAL)
                .verdict())
        .isEqualTo(Verdict.VIOLATION);
    assertThat(
            checker
                .withSettleTime(Duration.ofSeconds(1))
                .withMaxSteps(1000)
                .check(history, ConsistencyModel.EVENTUAL)
                .verdict())
        .isNotEqualTo(Verdict.VIOLATION);
  }
}
