package dev.faultline.reports;

import org.jfree.chart.JFreeChart;
import org.jfree.chart.plot.CombinedDomainXYPlot;

/** A chart that knows how high its picture has to be. */
final class SizedChart extends JFreeChart {
  private static final long serialVersionUID = 1;

  private final int height;
  private final boolean isEmpty;

  SizedChart(CombinedDomainXYPlot plot, int height) {
    super(null, null, plot, false);
    this.height = height;
    this.isEmpty = plot.getSubplots().isEmpty();
  }

  /** In pixels. */
  int height() {
    return height;
  }

  /** Has it neither plots nor lanes? */
  boolean isEmpty() {
    return isEmpty;
  }
}
