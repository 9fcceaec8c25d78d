package dev.faultline.protocols.coordination.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Anomaly;
import dev.faultline.check.Ending;
import dev.faultline.check.Finding.Witness;
import dev.faultline.check.Validation;
import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.coordination.CoordinationFact.EntryChanged;
import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.CoordinationFact.EntryDeleted;
import dev.faultline.protocols.coordination.CoordinationFact.SessionEnded;
import dev.faultline.protocols.coordination.CoordinationFact.Step;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.Response;
import dev.faultline.protocols.coordination.Response.Child;
import dev.faultline.protocols.coordination.Response.Found;
import dev.faultline.protocols.coordination.Response.Listed;
import dev.faultline.protocols.coordination.Response.Made;
import dev.faultline.protocols.coordination.Response.Reason;
import dev.faultline.protocols.coordination.Response.Refused;
import dev.faultline.protocols.coordination.Response.Removed;
import dev.faultline.protocols.coordination.Response.Written;
import dev.faultline.protocols.coordination.service.TreeOperation.Children;
import dev.faultline.protocols.coordination.service.TreeOperation.Create;
import dev.faultline.protocols.coordination.service.TreeOperation.Delete;
import dev.faultline.protocols.coordination.service.TreeOperation.GetData;
import dev.faultline.protocols.coordination.service.TreeOperation.SetData;
import dev.faultline.protocols.coordination.service.TreeOperation.SetDataIf;
import dev.faultline.protocols.coordination.service.TreeResult.Answered;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DataTreeLinearizabilityCheckTest {
  private static final EntryPath A = new EntryPath("/a");
  private static final NodeId NODE = NodeId.of("c1");
  private static final Response ABSENT = new Refused(Reason.NO_ENTRY);

  private final DataTreeLinearizabilityCheck check = new DataTreeLinearizabilityCheck();
  private final List<Operation> history = new ArrayList<>();

  @Test
  void aReadMayMissAWriteUntilAnotherOperationHasShownIt() {
    createA(0);
    change(11, new EntryChanged(2, A, "y"));
    call(10, 50, new SetData(A, "y", Optional.empty()), new Written(1));
    call(20, 21, new GetData(A), new Found("x", 0));
    call(30, 31, new GetData(A), new Found("y", 1));
    call(31, 32, new GetData(A), new Found("x", 0));
    assertThat(result()).isEqualTo("PASS");

    call(40, 41, new GetData(A), new Found("x", 0));
    assertThat(result()).startsWith("Stale read: B missed revision 2");
  }

  @Test
  void aReadCannotSeeALaterChange() {
    createA(0);
    call(10, 11, new GetData(A), ABSENT);
    change(21, new EntryDeleted(2, A, "x", 0));
    call(20, 22, new Delete(A), new Removed());
    assertThat(result()).startsWith("Stale read: B missed revision 1");
  }

  @Test
  void anEntryVanishesOnlyWithItsSession() {
    createA(7);
    change(10, new EntryDeleted(2, A, "x", 7));
    call(20, 21, new GetData(A), ABSENT);
    assertThat(result()).startsWith("Unrequested change");

    change(10, new SessionEnded(3, 7, NODE));
    assertThat(result()).isEqualTo("PASS");
  }

  @Test
  void aWriteOfUnknownOutcomeTakesEffectAtMostOnce() {
    createA(0);
    add(10, 11, new SetData(A, "y", Optional.empty()), new Outcome.Unknown<>());
    change(20, new EntryChanged(2, A, "y"));
    assertThat(result()).isEqualTo("PASS");

    change(30, new EntryChanged(3, A, "y"));
    assertThat(result()).startsWith("Unrequested change");
  }

  @Test
  void aLaterRequestDoesNotAccountForAChange() {
    createA(0);
    change(10, new EntryDeleted(2, A, "x", 0));
    add(20, 21, new Delete(A), new Outcome.Unknown<>());
    assertThat(result()).startsWith("Unrequested change");
  }

  @Test
  void findingsNameOperationsAsScenariosDo() {
    createA(7);
    call(10, 11, new GetData(A), ABSENT);
    Violation violation =
        check.judge(new Ending(history, 100, 100, 0, 0)).violation().orElseThrow();
    assertThat(
            violation
                .anomaly()
                .flatMap(Anomaly::report)
                .orElseThrow()
                .findings()
                .getFirst()
                .witnesses())
        .flatMap(Witness::steps)
        .containsExactly("create /a = x, ephemeral: created /a", "getData /a: refused, no entry");
  }

  @Test
  void aConditionalWriteNeedsItsVersion() {
    createA(0);
    call(5, 6, new SetData(A, "y", Optional.of(3L)), new Refused(Reason.OTHER_VERSION));
    assertThat(result()).isEqualTo("PASS");

    change(11, new EntryChanged(2, A, "y"));
    call(10, 12, new SetData(A, "y", Optional.of(3L)), new Written(1));
    assertThat(result())
        .isEqualTo(
            "Impossible result: A returned \"version 1\", but the expected result is \"refused, other version\" (as of revision 1)");
  }

  @Test
  void setDataIfIsRefusedOnlyForAnotherVersion() {
    createA(0);
    change(11, new EntryChanged(2, A, "y"));
    call(10, 12, new SetDataIf(A, "y", 0), new Written(1));
    call(13, 14, new SetDataIf(A, "z", 0), new Refused(Reason.OTHER_VERSION));
    assertThat(result()).isEqualTo("PASS");

    call(15, 16, new SetDataIf(A, "z", 1), new Refused(Reason.OTHER_VERSION));
    assertThat(result()).startsWith("Stale read: B missed revision 2");
  }

  @Test
  void anImpossibleReadListsTheFirstPossibleResults() {
    createA(0);
    for (int revision = 2; revision <= 5; revision++) {
      change(10L + revision, new EntryChanged(revision, A, "y"));
    }
    call(10, 20, new GetData(A), new Found("z", 0));

    assertThat(result())
        .contains("is \"x, version 0\" (as of revision 1) or \"y, version 1\"")
        .endsWith("(as of revision 3) or 2 more");
  }

  @Test
  void twoDeletesCannotShareAChange() {
    createA(0);
    change(11, new EntryDeleted(2, A, "x", 0));
    call(10, 12, new Delete(A), new Removed());
    call(10, 12, new Delete(A), new Removed());
    assertThat(result())
        .isEqualTo(
            "Impossible result: A returned \"done\", but it had made no matching change to /a after revision 1");
  }

  @Test
  void aListingHasSequentialEntriesAndTheirAncestors() {
    EntryPath item = new EntryPath("/a/n0000000002");
    change(1, new EntryCreated(1, A, "", 0));
    change(1, new EntryCreated(2, item, "", 0));
    call(
        0,
        2,
        new Create(A.child("n"), Optional.empty(), Optional.empty(), Optional.of(true)),
        new Made(item, 2));
    call(3, 4, new Children(A), new Listed(List.of(new Child(item.name(), ""))));
    call(3, 4, new Delete(A), new Refused(Reason.HAS_CHILDREN));
    assertThat(result()).isEqualTo("PASS");

    call(5, 6, new Children(A), new Listed(List.of()));
    assertThat(result()).startsWith("Stale read");
  }

  @Test
  void prefilledEntriesAreConsecutive() {
    createA(0);
    call(3, 4, new GetData(new EntryPath("/k2")), new Found("", 0));
    call(3, 4, new GetData(new EntryPath("/k3")), ABSENT);
    assertThat(result()).isEqualTo("PASS");

    call(5, 6, new GetData(new EntryPath("/k1")), ABSENT);
    assertThat(result()).startsWith("Impossible result");
  }

  @Test
  void aMissingRevisionIsUndecided() {
    createA(0);
    change(10, new EntryChanged(3, A, "y"));
    assertThat(result()).isEqualTo("UNDECIDED");
  }

  private void createA(long session) {
    change(1, new EntryCreated(1, A, "x", session));
    call(
        0,
        2,
        new Create(A, Optional.of("x"), Optional.of(session != 0), Optional.empty()),
        new Made(A, 1));
  }

  private void change(long time, Step step) {
    check.on(step, NODE, time, 0);
  }

  private void call(long from, long to, Record request, Response response) {
    add(from, to, request, new Outcome.Ok<>(new Answered(response)));
  }

  private void add(long from, long to, Record request, Outcome<?> outcome) {
    history.add(
        new Operation(history.size(), NODE, history.size(), request, outcome, from, from, to));
  }

  private String result() {
    Validation.Judgement judgement = check.judge(new Ending(history, 100, 100, 0, 0));
    return judgement.violation().map(Violation::message).orElse(judgement.verdict().name());
  }
}
