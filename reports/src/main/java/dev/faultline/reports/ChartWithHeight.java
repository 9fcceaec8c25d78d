package dev.faultline.reports;

import org.jfree.chart.JFreeChart;
import org.jfree.chart.plot.CombinedDomainXYPlot;

/** A chart together with the image height that it needs. */
final class ChartWithHeight extends JFreeChart {

  private final int height;
  private final boolean isEmpty;

  ChartWithHeight(CombinedDomainXYPlot plot, int height) {
    super(null, null, plot, false);
    this.height = height;
    this.isEmpty = plot.getSubplots().isEmpty();
  }

  int height() {
    return height;
  }

  /** Returns whether the chart has neither plots nor lanes. */
  boolean isEmpty() {
    return isEmpty;
  }
}
