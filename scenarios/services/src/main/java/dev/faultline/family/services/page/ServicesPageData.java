package dev.faultline.family.services.page;

import dev.faultline.protocols.services.callgraph.CallGraphFigures;
import dev.faultline.reports.page.Packed;
import dev.faultline.reports.page.PageRun;
import dev.faultline.reports.page.ReportPagePlugin;
import java.util.Map;
import java.util.Optional;

/** Supplies the data of the service map and of the traces. */
public final class ServicesPageData implements ReportPagePlugin {

  @Override
  public Map<String, Record> of(PageRun run, int share) {
    Optional<CallGraphFigures> figures = CallGraphFigures.of(run.account().result().readings());
    if (figures.isEmpty()) {
      return Map.of();
    }
    TracesData traces =
        TracesData.of(figures.get().traces(), TracesData.MAX_SPANS / share, run.names()::of);
    return Map.of("callGraph", CallGraphData.of(figures.get(), Packed.deflatedJson(traces)));
  }
}
