package dev.faultline.family.services.output;

import dev.faultline.metrics.TimeSinceFault;
import dev.faultline.output.terminal.FaultImpactTable;
import dev.faultline.output.terminal.MetricTable;
import dev.faultline.output.terminal.Rows;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.protocols.services.callgraph.Alert;
import dev.faultline.protocols.services.metrics.PagingReport;
import dev.faultline.protocols.services.metrics.PagingReport.FaultPage;
import dev.faultline.values.AbbreviatedLists;
import dev.faultline.values.NodeNames;
import dev.faultline.values.NumberFormats;
import java.util.Comparator;
import java.util.List;

/** The time to page of each fault, and the pages that no fault explains. */
final class TimeToPagePrinter {
  private static final int SHOWN_FAULTS = 10;
  private static final int SHOWN_FALSE_PAGES = 4;

  private TimeToPagePrinter() {}

  static void write(Rows rows, PagingReport report, NodeNames nodes, TerminalStyle ink) {
    List<FaultPage> all = report.faults();
    if (!all.isEmpty()) {
      new MetricTable<>(worst(all))
          .column("time to page", TimeToPagePrinter::timeToPage)
          .column("alert", fault -> fault.page().map(Alert::name).orElse(MetricTable.NONE))
          .write(rows, ink, "paging", fault -> nodes.in(FaultImpactTable.name(fault.impact())));
    }
    if (all.size() > SHOWN_FAULTS) {
      rows.row("", "the worst " + SHOWN_FAULTS + " of " + NumberFormats.count(all.size()));
    }
    if (all.stream().anyMatch(fault -> fault.page().isPresent())) {
      rows.row("", "until the alert fires; Alertmanager's group_wait adds 30 s by default");
    }
    rows.items("false pages", falsePages(report.falsePages()));
  }

  /** Prefers faults that lost operations and never paged, then those that paged late. */
  private static List<FaultPage> worst(List<FaultPage> all) {
    List<FaultPage> worst =
        all.stream()
            .sorted(
                Comparator.comparingLong(
                        (FaultPage fault) -> fault.page().isEmpty() ? fault.impact().lost() : 0)
                    .thenComparingLong(fault -> fault.nanos().orElse(-1L))
                    .reversed())
            .limit(SHOWN_FAULTS)
            .toList();
    return all.stream().filter(worst::contains).toList();
  }

  private static String timeToPage(FaultPage fault) {
    if (fault.wasAlreadyFiring()) {
      return "already firing";
    }
    boolean isCutShort = fault.timeToPage().kind() == TimeSinceFault.Kind.CUT_SHORT;
    return fault
        .nanos()
        .map(NumberFormats::duration)
        .orElse(isCutShort ? "not yet" : "never paged");
  }

  private static List<String> falsePages(List<Alert> pages) {
    if (pages.isEmpty()) {
      return List.of("none");
    }
    return AbbreviatedLists.lines(
        pages,
        SHOWN_FALSE_PAGES,
        page -> page.name() + " " + NumberFormats.stretch(page.from(), page.to()));
  }
}
