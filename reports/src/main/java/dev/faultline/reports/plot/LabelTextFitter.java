package dev.faultline.reports.plot;

import java.awt.Font;
import java.awt.font.FontRenderContext;
import java.util.function.ToDoubleFunction;

/** Measures and truncates label texts. */
public final class LabelTextFitter {
  private static final FontRenderContext CONTEXT = new FontRenderContext(null, true, true);
  private static final int MIN_LENGTH = 3;

  private LabelTextFitter() {}

  /** Returns the width of a text, in pixels. */
  public static double width(String text, Font font) {
    return text.isEmpty() ? 0 : font.getStringBounds(text, CONTEXT).getWidth();
  }

  /** Truncates a text to a width with an ellipsis; returns "" if almost nothing would remain. */
  public static String shorten(String text, double width, ToDoubleFunction<String> widthOf) {
    if (widthOf.applyAsDouble(text) <= width) {
      return text;
    }
    for (int length = text.length() - 1; length >= MIN_LENGTH; length--) {
      String shorter = text.substring(0, length).stripTrailing() + "…";
      if (widthOf.applyAsDouble(shorter) <= width) {
        return shorter;
      }
    }
    return "";
  }

  /** Shortens a name in the middle, because long names often differ only at the end. */
  public static String shortenInMiddle(
      String text, double width, ToDoubleFunction<String> widthOf) {
    int[] letters = text.codePoints().toArray();
    String shown = text;
    for (int half = Math.min(letters.length / 2, (int) width / 2);
        half > 0 && widthOf.applyAsDouble(shown) > width;
        half--) {
      shown = new String(letters, 0, half) + "…" + new String(letters, letters.length - half, half);
    }
    return shown;
  }

  /** Replaces control characters, which XML forbids and fonts cannot show, with spaces. */
  public static String printable(String text) {
    StringBuilder printable = new StringBuilder(text);
    for (int i = 0; i < printable.length(); i++) {
      if (Character.isISOControl(printable.charAt(i))) {
        printable.setCharAt(i, ' ');
      }
    }
    return printable.toString();
  }
}
