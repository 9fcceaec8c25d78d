package dev.faultline.reports.plot;

import java.awt.Color;
import java.awt.Graphics2D;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.util.Arrays;
import java.util.List;

/**
 * Draws a scatter plot of any number of points as small translucent markers.
 *
 * <p>Points in the same cell of a fine grid are merged into one marker, whose opacity grows with
 * their number. The cells grow until few enough are occupied, so a million operations cost no more
 * space or time than twenty thousand. All markers of one opacity form one path.
 */
public final class ScatterRenderer extends WholeSeriesRenderer {

  /** The maximum number of markers per series. */
  static final int MAX_MARKS = 15_000;

  private static final int FULL_OPACITY = 250;

  public record MarkerStyle(MarkerShape mark, Color color) {}

  private final List<MarkerStyle> styles;

  public ScatterRenderer(List<MarkerStyle> styles) {
    this.styles = styles;
  }

  @Override
  void draw(Graphics2D g2, Rectangle2D area, int series, double[] x, double[] y, int pass) {
    MarkerStyle style = styles.get(series);
    g2.setStroke(style.mark().stroke(x.length));
    List<Path2D> paths =
        paths(
            style.mark(),
            area,
            pixels(x, area.getX(), area.getWidth()),
            pixels(y, area.getY(), area.getHeight()));
    for (int i = 0; i < paths.size(); i++) {
      if (paths.get(i).getCurrentPoint() != null) {
        int least = style.mark().opacity();
        int opacity = least + i * (FULL_OPACITY - least) / (paths.size() - 1);
        g2.setPaint(ChartStyle.translucent(style.color(), opacity));
        g2.draw(paths.get(i));
      }
    }
  }

  /** Snaps positions to whole pixels of the plot, for a sharper image and a smaller file. */
  private static int[] pixels(double[] positions, double start, double length) {
    return Arrays.stream(positions)
        .mapToInt(at -> (int) Math.clamp(at - start, 0, length))
        .toArray();
  }

  /** Returns three paths, for the cells with low, medium and high density. */
  private static List<Path2D> paths(MarkerShape mark, Rectangle2D area, int[] xs, int[] ys) {
    Grid grid = new Grid(area, xs, ys, 1);
    for (int cell = 2; grid.occupied > MAX_MARKS; cell++) {
      grid = new Grid(area, xs, ys, cell);
    }
    List<Path2D> paths = List.of(new Path2D.Float(), new Path2D.Float(), new Path2D.Float());
    double left = Math.floor(area.getX()) + 0.5;
    double top = Math.floor(area.getY()) + 0.5;
    double average = (double) xs.length / grid.occupied;
    for (int i = 0; i < grid.points.length; i++) {
      if (grid.points[i] > 0) {
        // The marker goes at the cell's first point: cell centres would form a pattern.
        int first = grid.first[i];
        mark.append(paths.get(density(grid.points[i], average)), left + xs[first], top + ys[first]);
      }
    }
    return paths;
  }

  private static int density(int points, double average) {
    if (points <= Math.max(1, average / 2)) {
      return 0;
    }
    return points <= Math.max(3, average * 1.5) ? 1 : 2;
  }

  /** Counts the points per square cell, and remembers the first point of each. */
  private static final class Grid {
    final int[] points;
    final int[] first;
    int occupied;

    Grid(Rectangle2D area, int[] xs, int[] ys, int cell) {
      int columns = (int) area.getWidth() / cell + 1;
      int rows = (int) area.getHeight() / cell + 1;
      this.points = new int[rows * columns];
      this.first = new int[rows * columns];
      for (int i = 0; i < xs.length; i++) {
        int index = ys[i] / cell * columns + xs[i] / cell;
        if (points[index]++ == 0) {
          first[index] = i;
          occupied++;
        }
      }
    }
  }
}
