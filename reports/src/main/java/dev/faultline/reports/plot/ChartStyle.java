package dev.faultline.reports.plot;

import java.awt.BasicStroke;
import java.awt.Color;
import java.awt.Font;

/**
 * Sizes, colours and fonts that all charts share.
 *
 * <p>The colours are those of Okabe and Ito, "Color Universal Design" (2008), which people with any
 * kind of colour blindness can tell apart. What surrounds the data is grey.
 */
public final class ChartStyle {

  /** Separates the parts of a title or label. */
  public static final String DOT = " · ";

  /** The default size of a chart, in pixels. */
  public static final int WIDTH = 1200;

  public static final int HEIGHT = 600;

  /** The left margin, which holds the axes. */
  public static final int LEFT = 92;

  public static final int RIGHT = 28;

  public static final int PLOT_WIDTH = WIDTH - LEFT - RIGHT;

  public static final Color BLUE = new Color(0x0072B2);
  public static final Color SKY_BLUE = new Color(0x56B4E9);
  public static final Color GREEN = new Color(0x009E73);
  public static final Color ORANGE = new Color(0xE69F00);
  public static final Color YELLOW = new Color(0xF0E442);
  public static final Color VERMILION = new Color(0xD55E00);
  public static final Color PURPLE = new Color(0xCC79A7);
  public static final Color BLACK = new Color(0x1A1A1A);

  public static final Color BACKGROUND = Color.WHITE;
  public static final Color TEXT = new Color(0x333333);
  public static final Color MUTED_TEXT = new Color(0x666666);
  public static final Color AXIS = new Color(0x999999);
  public static final Color GRID = new Color(0xE4E4E4);
  public static final Color FAULT_BAR = new Color(0xCFCFCF);
  public static final Color RECOVERY_BAR = new Color(0xB5E0D3);
  public static final Color RECOVERY_BAND = translucent(GREEN, 22);
  public static final Color LEADER_BAR = new Color(0xC3DDEF);
  public static final Color GAUGE_AREA = new Color(0xE6BFD6);
  public static final Color GAUGE_LINE = new Color(0x8E3768);
  public static final Color WARM_UP_BAR = new Color(0xDAD5EE);
  public static final Color WARM_UP_BAND = translucent(WARM_UP_BAR, 80);
  public static final Color OUTAGE_BAR = new Color(0xEDB68F);
  public static final Color OUTAGE_BAND = translucent(VERMILION, 50);
  public static final Color VERMILION_TEXT = new Color(0xA84A00);
  public static final Color FAULT_EDGE = new Color(0x8C8C8C);

  /** A logical font: every JDK maps it to one that the machine has. */
  private static final String FAMILY = Font.SANS_SERIF;

  public static final Font TITLE_FONT = new Font(FAMILY, Font.BOLD, 18);
  public static final Font SUBTITLE_FONT = new Font(FAMILY, Font.PLAIN, 12);
  public static final Font LABEL_FONT = new Font(FAMILY, Font.PLAIN, 11);
  public static final Font LANE_FONT = new Font(FAMILY, Font.PLAIN, 10);

  public static final BasicStroke HAIRLINE = new BasicStroke(1f);

  private ChartStyle() {}

  /** Returns the background colour for this many concurrent faults. */
  public static Color band(int depth) {
    return translucent(BLACK, 6 + 11 * depth);
  }

  public static Color translucent(Color color, int alpha) {
    return new Color(color.getRed(), color.getGreen(), color.getBlue(), alpha);
  }
}
