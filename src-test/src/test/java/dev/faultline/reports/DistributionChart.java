package dev.faultline.reports;

import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.ChartImage;
import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.ReportException;
import java.awt.AWTError;
import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.geom.Ellipse2D;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jfree.chart.JFreeChart;
import org.jfree.chart.LegendItemCollection;
import org.jfree.chart.plot.DatasetRenderingOrder;
import org.jfree.chart.plot.XYPlot;
import org.jfree.chart.renderer.xy.XYLineAndShapeRenderer;
import org.jfree.chart.ui.RectangleInsets;
import org.jfree.data.xy.DefaultXYDataset;
import org.jfree.data.xy.XYDataset;

/**
 * Plots cumulative distributions (CDFs) of durations: a line for the measured values, and a ring
 * for each published quantile to compare with.
 *
 * <p>It is in this package for the styles of the reports.
 */
public final class DistributionChart {
  private static final List<Color> COLORS =
      List.of(
          ChartStyle.BLUE,
          ChartStyle.VERMILION,
          ChartStyle.GREEN,
          ChartStyle.PURPLE,
          ChartStyle.ORANGE);
  private static final double RING = 11;

  private DistributionChart() {}

  /**
   * One distribution.
   *
   * @param nanos the duration of each trial, ascending; infinite if the trial did not finish
   * @param published reference values to compare with
   */
  public record Curve(String label, List<Double> nanos, List<Quantile> published) {
    public Curve {
      nanos = List.copyOf(nanos);
      published = List.copyOf(published);
    }
  }

  /** A point of a CDF: this share of the trials finished within this time. */
  public record Quantile(double share, double nanos) {}

  /**
   * Writes the chart as PNG if the file name ends in {@code .png}, and otherwise as SVG.
   *
   * @param subtitle describes the measurement and credits the published values
   * @param curves at most five
   * @throws ReportException if it cannot be drawn or written
   */
  public static void write(
      String title, String subtitle, String axis, List<Curve> curves, Path file) {
    try {
      JFreeChart chart = chart(title, subtitle, axis, curves);
      boolean png = file.toString().endsWith(".png");
      int height = ChartStyle.HEIGHT;
      Files.write(file, png ? ChartImage.png(chart, height) : ChartImage.svg(chart, title, height));
    } catch (IOException | LinkageError | InternalError | AWTError e) {
      throw new ReportException("no chart in " + file + ": " + e, e);
    }
  }

  static JFreeChart chart(String title, String subtitle, String axis, List<Curve> curves) {
    LatencyScale scale = scale(curves);
    XYPlot plot = new XYPlot();
    plot.setDomainAxis(AxisTicks.logarithmic(axis, scale.from(), scale.to(), scale.ticks()));
    plot.setRangeAxis(AxisTicks.linear("share of trials", 0, 1, shares()));
    plot.getRangeAxis().setFixedDimension(ChartStyle.LEFT);
    ChartLayout.clear(plot);
    plot.setDomainGridlinesVisible(true);
    plot.setDomainGridlinePaint(ChartStyle.GRID);
    plot.setInsets(new RectangleInsets(8, 0, 0, ChartStyle.RIGHT));
    plot.setDatasetRenderingOrder(DatasetRenderingOrder.FORWARD);
    plot.setDataset(0, measured(curves));
    plot.setRenderer(0, lines(curves.size()));
    plot.setDataset(1, published(curves));
    plot.setRenderer(1, rings(curves.size()));
    plot.setFixedLegendItems(legend(curves));
    JFreeChart chart = new JFreeChart(null, null, plot, false);
    chart.setBackgroundPaint(ChartStyle.BACKGROUND);
    chart.setPadding(new RectangleInsets(8, 0, 6, 0));
    chart.addSubtitle(ChartHeading.line(title, ChartStyle.TITLE_FONT, ChartStyle.BLACK));
    chart.addSubtitle(ChartHeading.line(subtitle, ChartStyle.SUBTITLE_FONT, ChartStyle.MUTED_TEXT));
    chart.addSubtitle(ChartLayout.legend(plot));
    return chart;
  }

  private static LatencyScale scale(List<Curve> curves) {
    double least = Double.MAX_VALUE;
    double most = 0;
    for (Curve curve : curves) {
      for (double nanos : curve.nanos()) {
        least = Math.min(least, nanos);
        most = Double.isFinite(nanos) ? Math.max(most, nanos) : most;
      }
    }
    return LatencyScale.of((long) least, (long) most);
  }

  private static List<AxisTicks.Tick> shares() {
    List<AxisTicks.Tick> ticks = new ArrayList<>();
    for (int percent = 0; percent <= 100; percent += 10) {
      ticks.add(new AxisTicks.Tick(percent / 100.0, percent % 20 == 0 ? percent + " %" : ""));
    }
    return ticks;
  }

  private static XYDataset measured(List<Curve> curves) {
    DefaultXYDataset dataset = new DefaultXYDataset();
    for (Curve curve : curves) {
      int count = curve.nanos().size();
      double[][] points = new double[2][count];
      for (int i = 0; i < count; i++) {
        points[0][i] = curve.nanos().get(i);
        points[1][i] = (i + 1.0) / count;
      }
      dataset.addSeries(curve.label(), points);
    }
    return dataset;
  }

  private static XYDataset published(List<Curve> curves) {
    DefaultXYDataset dataset = new DefaultXYDataset();
    for (Curve curve : curves) {
      dataset.addSeries(
          curve.label(),
          new double[][] {
            curve.published().stream().mapToDouble(Quantile::nanos).toArray(),
            curve.published().stream().mapToDouble(Quantile::share).toArray()
          });
    }
    return dataset;
  }

  private static XYLineAndShapeRenderer lines(int count) {
    XYLineAndShapeRenderer renderer = new XYLineAndShapeRenderer(true, false);
    renderer.setDrawSeriesLineAsPath(true);
    for (int series = 0; series < count; series++) {
      renderer.setSeriesPaint(series, COLORS.get(series));
      renderer.setSeriesStroke(series, new BasicStroke(2f));
    }
    return renderer;
  }

  private static XYLineAndShapeRenderer rings(int count) {
    XYLineAndShapeRenderer renderer = new XYLineAndShapeRenderer(false, true);
    renderer.setUseFillPaint(true);
    renderer.setUseOutlinePaint(true);
    for (int series = 0; series < count; series++) {
      renderer.setSeriesShape(series, new Ellipse2D.Double(-RING / 2, -RING / 2, RING, RING));
      renderer.setSeriesFillPaint(series, ChartStyle.BACKGROUND);
      renderer.setSeriesOutlinePaint(series, COLORS.get(series));
      renderer.setSeriesOutlineStroke(series, new BasicStroke(2.2f));
    }
    return renderer;
  }

  private static LegendItemCollection legend(List<Curve> curves) {
    LegendItemCollection items = new LegendItemCollection();
    for (int i = 0; i < curves.size(); i++) {
      items.add(ChartLayout.line(curves.get(i).label(), COLORS.get(i), 2.5));
    }
    return items;
  }
}
