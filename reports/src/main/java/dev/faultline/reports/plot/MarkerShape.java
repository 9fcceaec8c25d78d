package dev.faultline.reports.plot;

import java.awt.BasicStroke;
import java.awt.geom.Path2D;

/** The marker shapes of a scatter plot. Thousands of markers are drawn as a single path. */
public enum MarkerShape {
  DOT(3f, 5f, BasicStroke.CAP_ROUND, 140) {
    @Override
    public void append(Path2D path, double x, double y) {
      // A zero-length line with round caps draws a dot.
      path.moveTo(x, y);
      path.lineTo(x, y);
    }
  },
  CROSS(1.4f, 1.4f, BasicStroke.CAP_BUTT, 210) {
    @Override
    public void append(Path2D path, double x, double y) {
      path.moveTo(x - RADIUS, y - RADIUS);
      path.lineTo(x + RADIUS, y + RADIUS);
      path.moveTo(x - RADIUS, y + RADIUS);
      path.lineTo(x + RADIUS, y - RADIUS);
    }
  },
  DASH(1.4f, 1.4f, BasicStroke.CAP_BUTT, 210) {
    @Override
    public void append(Path2D path, double x, double y) {
      path.moveTo(x - RADIUS, y);
      path.lineTo(x + RADIUS, y);
    }
  },
  TRIANGLE(1.4f, 1.4f, BasicStroke.CAP_BUTT, 210) {
    @Override
    public void append(Path2D path, double x, double y) {
      path.moveTo(x, y - RADIUS - 1);
      path.lineTo(x + RADIUS + 0.5, y + RADIUS);
      path.lineTo(x - RADIUS - 0.5, y + RADIUS);
      path.closePath();
    }
  };

  private static final double RADIUS = 3;
  private static final int DENSE_THRESHOLD = 2_000;

  private final float smallWidth;
  private final float largeWidth;
  private final int cap;
  private final int opacity;

  MarkerShape(float smallWidth, float largeWidth, int cap, int opacity) {
    this.smallWidth = smallWidth;
    this.largeWidth = largeWidth;
    this.cap = cap;
    this.opacity = opacity;
  }

  /** Returns the stroke for this many markers; they are larger when there are few of them. */
  public BasicStroke stroke(int marks) {
    return new BasicStroke(
        marks > DENSE_THRESHOLD ? smallWidth : largeWidth, cap, BasicStroke.JOIN_MITER);
  }

  /** Returns the alpha (0 to 255) of a marker for one point; merged markers are more opaque. */
  int opacity() {
    return opacity;
  }

  public abstract void append(Path2D path, double x, double y);
}
