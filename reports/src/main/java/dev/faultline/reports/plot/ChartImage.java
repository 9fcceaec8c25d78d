package dev.faultline.reports.plot;

import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.awt.geom.Rectangle2D;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.MemoryCacheImageOutputStream;
import org.jfree.chart.JFreeChart;

/** Renders a chart as PNG or SVG. The same chart always gives the same bytes. */
public final class ChartImage {

  /** The quality that selects zlib's level 2, which takes half the time of the default. */
  private static final float FAST_COMPRESSION = 0.75f;

  private ChartImage() {}

  public static byte[] png(JFreeChart chart, int height) {
    BufferedImage image = new BufferedImage(ChartStyle.WIDTH, height, BufferedImage.TYPE_INT_RGB);
    Graphics2D g2 = image.createGraphics();
    draw(chart, g2, height);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(1 << 17);
    ImageWriter writer = ImageIO.getImageWritersByFormatName("png").next();
    // Buffers in memory: ImageIO.write would use a temporary file.
    try (MemoryCacheImageOutputStream out = new MemoryCacheImageOutputStream(bytes)) {
      writer.setOutput(out);
      ImageWriteParam compression = writer.getDefaultWriteParam();
      compression.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
      compression.setCompressionQuality(FAST_COMPRESSION);
      writer.write(null, new IIOImage(image, null, null), compression);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      writer.dispose();
    }
    return bytes.toByteArray();
  }

  /** Draws a chart as an SVG document, with a title for screen readers and browsers. */
  public static byte[] svg(JFreeChart chart, String title, int height) {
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
