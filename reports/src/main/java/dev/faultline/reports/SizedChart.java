package dev.faultline.reports;

import org.jfree.chart.JFreeChart;
import org.jfree.chart.plot.Plot;

/** A chart that knows how high its picture has to be. */
final class SizedChart extends JFreeChart {
  private static final long serialVersionUID = 1;

  private final int height;

  SizedChart(Plot plot, int height) {
    super(null, null, plot, false);
    this.height = height;
  }

  /** In pixels. */
  int height() {
    return height;
  }
}
