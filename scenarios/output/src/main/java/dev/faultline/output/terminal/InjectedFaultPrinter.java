package dev.faultline.output.terminal;

import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.IdleFault;
import dev.faultline.simulation.RunResult;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;

/** Prints the faults that were injected, and those that had no effect. */
public record InjectedFaultPrinter(Rows rows, RunResult result, NodeNames names) {
  private static final int SHOWN = 10;

  void write() {
    writeInjected();
    writeIdle();
  }

  void writeIdle() {
    rows.sentences(
        "never acted",
        AbbreviatedLists.lines(
            result.computeIdleFaults(),
            SHOWN,
            fault -> names.in(fault.label() + ": " + fault.why())));
  }

  /** Adds the row of the faults that had an effect, with only the last if there are many. */
  public void writeInjected() {
    List<FaultSpan> faults = faults();
    if (faults.isEmpty()) {
      rows.row("faults", "none");
    } else {
      injected(faults);
    }
  }

  /** Returns the faults without the skipped ones that {@link #writeIdle} lists. */
  List<FaultSpan> faults() {
    return faultsExcept(IdleFault::covers);
  }

  /** Returns the faults without any that {@link #writeIdle} lists. */
  List<FaultSpan> withoutIdle() {
    return faultsExcept(IdleFault::includes);
  }

  private List<FaultSpan> faultsExcept(BiPredicate<IdleFault, FaultSpan> isLeftOut) {
    List<IdleFault> idle = result.computeIdleFaults();
    return result.faults().stream()
        .filter(fault -> idle.stream().noneMatch(each -> isLeftOut.test(each, fault)))
        .toList();
  }

  private void injected(List<FaultSpan> faults) {
    int left = Math.max(0, faults.size() - SHOWN);
    List<String> lines = new ArrayList<>();
    if (left > 0) {
      lines.add(NumberFormats.count(left, "earlier one") + ", then");
    }
    List<FaultSpan> shown = faults.subList(left, faults.size());
    int width = shown.stream().mapToInt(fault -> when(fault).length()).max().orElse(0) + 2;
    shown.forEach(fault -> lines.add(Rows.pad(when(fault), width) + names.in(what(fault))));
    rows.row("faults", lines);
  }

  /**
   * Formats a fault's time range, which has no end if the run stopped first, or if an admin command
   * such as a rollout was still in progress at the end of the fault phase.
   */
  String when(FaultSpan fault) {
    if (!fault.skipped().isEmpty()
        || (result.notes().schedule().isPresent() && fault.to() == fault.from())) {
      return "at " + NumberFormats.since(fault.from());
    }
    return fault.spent() > result.end() || (fault.isOrder() && fault.to() >= result.duration())
        ? "from " + NumberFormats.since(fault.from())
        : NumberFormats.stretch(fault.from(), fault.spent());
  }

  static String what(FaultSpan fault) {
    return fault.skipped().isEmpty() ? fault.title() : fault.label() + ": " + fault.skipped();
  }
}
