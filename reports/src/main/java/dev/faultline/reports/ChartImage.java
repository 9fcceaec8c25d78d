package dev.faultline.reports;

import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriter;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import org.jfree.chart.JFreeChart;

/** Renders a chart as PNG or SVG. The same chart always gives the same bytes. */
final class ChartImage {

  private ChartImage() {}

  static byte[] png(JFreeChart chart, int height) throws IOException {
    BufferedImage image = new BufferedImage(ChartStyle.WIDTH, height, BufferedImage.TYPE_INT_RGB);
    Graphics2D g2 = image.createGraphics();
    draw(chart, g2, height);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(1 << 17);
    ImageWriter writer = ImageIO.getImageWritersByFormatName("png").next();
    // Buffers in memory: ImageIO.write would use a temporary file.
    try (MemoryCacheImageOutputStream out = new MemoryCacheImageOutputStream(bytes)) {
      writer.setOutput(out);
      writer.write(image);
    } finally {
      writer.dispose();
    }
    return bytes.toByteArray();
  }

  /** Draws a chart as an SVG document, with a title for screen readers and browsers. */
  static byte[] svg(JFreeChart chart, String title, int height) {
    return SvgImage.of(g2 -> draw(chart, g2, height), LabelTextFitter.printable(title), height)
        .getBytes(StandardCharsets.UTF_8);
  }

  private static void draw(JFreeChart chart, Graphics2D g2, int height) {
    chart.setTextAntiAlias(true);
    g2.setRenderingHint(
        RenderingHints.KEY_FRACTIONALMETRICS, RenderingHints.VALUE_FRACTIONALMETRICS_ON);
    chart.draw(g2, new Rectangle2D.Double(0, 0, ChartStyle.WIDTH, height));
    g2.dispose();
  }
}
