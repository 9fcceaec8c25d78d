package dev.faultline.reports;

import dev.faultline.reports.plot.AxisTicks;
import dev.faultline.reports.plot.ChartStyle;
import java.awt.Color;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The colour scale of one or more heat maps: a few shades between round values. Higher values are
 * darker, so the scale also works without colour vision.
 *
 * @param bounds ascending from 0; a shade covers the range between two, including the upper one
 */
public record HeatScale(LoadMeasure measure, List<Double> bounds) {
  private static final int MAX_SHADES = 10;
  private static final Color LIGHTEST = new Color(0xF7F5EE);

  /** Returns a common scale for one or more grids of the same measure. */
  public static HeatScale of(List<HeatGrid> grids) {
    LoadMeasure measure = grids.getFirst().measure();
    double greatest = grids.stream().flatMapToDouble(HeatGrid::values).max().orElse(0);
    return new HeatScale(
        measure,
        switch (measure) {
          case QUEUE -> logarithmic(greatest);
          case UTILISATION -> linear(1);
          // The scale reaches at least twice the mean, so higher and lower rates both stand out.
          case REQUESTS -> linear(Math.max(0.1, Math.max(greatest, 2 * mean(grids))));
        });
  }

  private static double mean(List<HeatGrid> grids) {
    return grids.stream().flatMapToDouble(HeatGrid::values).average().orElse(0);
  }

  private static List<Double> linear(double greatest) {
    double step = AxisTicks.step(greatest, MAX_SHADES);
    return IntStream.rangeClosed(0, (int) Math.ceil(greatest / step))
        .mapToObj(i -> i * step)
        .toList();
  }

  /** Returns log-spaced shade boundaries that reach at least 20, so short queues stay light. */
  private static List<Double> logarithmic(double greatest) {
    List<Integer> factors =
        greatest <= 500 ? List.of(1, 2, 5) : greatest <= 10_000 ? List.of(1, 3) : List.of(1);
    List<Double> bounds = new ArrayList<>(List.of(0.0, 0.5));
    for (int i = 0; bounds.getLast() < Math.max(20, greatest); i++) {
      int decade = i / factors.size();
      bounds.add(factors.get(i % factors.size()) * StrictMath.pow(10, decade));
    }
    return List.copyOf(bounds);
  }

  public int shades() {
    return bounds.size() - 1;
  }

  /** Returns the shade of a value; 0 is the lightest. */
  public int shade(double value) {
    int shade = 0;
    while (shade < shades() - 1 && value > bounds.get(shade + 1)) {
      shade++;
    }
    return shade;
  }

  public List<String> labels() {
    return bounds.stream().map(measure::print).toList();
  }

  Color color(int shade) {
    List<Color> ramp =
        switch (measure) {
          case QUEUE ->
              List.of(LIGHTEST, new Color(0xF3C566), ChartStyle.VERMILION, new Color(0x4D1400));
          case UTILISATION ->
              List.of(LIGHTEST, new Color(0xA9D6F0), new Color(0x3E97CC), new Color(0x06365A));
          case REQUESTS ->
              List.of(LIGHTEST, new Color(0x9BD8BF), ChartStyle.GREEN, new Color(0x003A2B));
        };
    double place = (ramp.size() - 1.0) * shade / (shades() - 1);
    int below = Math.min((int) place, ramp.size() - 2);
    return between(ramp.get(below), ramp.get(below + 1), place - below);
  }

  private static Color between(Color from, Color to, double share) {
    return new Color(
        (int) (from.getRed() + share * (to.getRed() - from.getRed())),
        (int) (from.getGreen() + share * (to.getGreen() - from.getGreen())),
        (int) (from.getBlue() + share * (to.getBlue() - from.getBlue())));
  }
}
