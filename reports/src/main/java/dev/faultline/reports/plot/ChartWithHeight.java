package dev.faultline.reports.plot;

import org.jfree.chart.JFreeChart;
import org.jfree.chart.plot.CombinedDomainXYPlot;

/** A chart together with the image height that it needs. */
public final class ChartWithHeight extends JFreeChart {

  private final int height;
  private final boolean isEmpty;

  public ChartWithHeight(CombinedDomainXYPlot plot, int height) {
    super(null, null, plot, false);
    this.height = height;
    this.isEmpty = plot.getSubplots().isEmpty();
  }

  public int height() {
    return height;
  }

  /** Returns whether the chart has neither plots nor lanes. */
  public boolean isEmpty() {
    return isEmpty;
  }
}
