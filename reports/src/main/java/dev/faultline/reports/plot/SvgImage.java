package dev.faultline.reports.plot;

import java.awt.Dimension;
import java.awt.Graphics2D;
import java.awt.RenderingHints;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.text.FieldPosition;
import java.util.Locale;
import java.util.function.Consumer;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.apache.batik.svggen.DefaultErrorHandler;
import org.apache.batik.svggen.DefaultExtensionHandler;
import org.apache.batik.svggen.DefaultStyleHandler;
import org.apache.batik.svggen.ImageHandlerBase64Encoder;
import org.apache.batik.svggen.SVGGeneratorContext;
import org.apache.batik.svggen.SVGGraphics2D;
import org.apache.batik.svggen.SVGIDGenerator;
import org.w3c.dom.Attr;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.Node;

/** Renders a drawing as an SVG document. The output is the same on every system. */
final class SvgImage {
  private static final String NAMESPACE = "http://www.w3.org/2000/svg";

  /** Labels are positioned for DejaVu Sans; the fallback Verdana has the same character widths. */
  private static final String FONTS = "DejaVu Sans,Verdana,sans-serif";

  private SvgImage() {}

  /** Returns the drawing as SVG, with a title for screen readers and browsers. */
  static String of(Consumer<Graphics2D> drawing, String title, int height) {
    Document document = emptyDocument();
    SVGGraphics2D g2 = new Recorder(new Context(document));
    g2.setSVGCanvasSize(new Dimension(ChartStyle.WIDTH, height));
    drawing.accept(g2);

    Element root = g2.getRoot(document.getDocumentElement());
    root.setAttribute("xmlns", NAMESPACE);
    root.setAttribute("viewBox", "0 0 " + ChartStyle.WIDTH + " " + height);
    root.setAttribute("role", "img");
    root.setAttribute("font-family", FONTS);
    Element name = document.createElementNS(NAMESPACE, "title");
    name.setTextContent(title);
    root.insertBefore(name, root.getFirstChild());
    StringBuilder text = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    write(root, text);
    return text.append('\n').toString();
  }

  /** Records drawing as SVG, with fractional font metrics so that labels sit as in the PNG. */
  private static final class Recorder extends SVGGraphics2D {
    Recorder(SVGGeneratorContext context) {
      super(context, false);
      fmg.setRenderingHint(
          RenderingHints.KEY_FRACTIONALMETRICS, RenderingHints.VALUE_FRACTIONALMETRICS_ON);
    }
  }

  /** Batik's default settings, whose number format all threads would share. */
  private static final class Context extends SVGGeneratorContext {
    Context(Document document) {
      super(document);
      setIDGenerator(new SVGIDGenerator());
      setExtensionHandler(new DefaultExtensionHandler());
      setImageHandler(new ImageHandlerBase64Encoder());
      setStyleHandler(new DefaultStyleHandler());
      setErrorHandler(new DefaultErrorHandler());
      decimalFormat = new CoordinateFormat();
    }
  }

  /** Two decimals are precise enough, and keep a file with thousands of markers small. */
  private static final class CoordinateFormat extends DecimalFormat {
    CoordinateFormat() {
      super("#.##", new DecimalFormatSymbols(Locale.US));
    }

    /** Formats the centre of a pixel, where all markers are, without the general algorithm. */
    @Override
    public StringBuffer format(double number, StringBuffer text, FieldPosition field) {
      int whole = (int) number;
      return number - whole == 0.5
          ? text.append(whole).append(".5")
          : super.format(number, text, field);
    }
  }

  private static Document emptyDocument() {
    try {
      return DocumentBuilderFactory.newDefaultInstance()
          .newDocumentBuilder()
          .getDOMImplementation()
          .createDocument(NAMESPACE, "svg", null);
    } catch (ParserConfigurationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Writes a node as XML. Batik's writer would use the system's line separator and add a DTD. */
  private static void write(Node node, StringBuilder text) {
    if (!(node instanceof Element element)) {
      escape(node.getNodeValue(), text);
      return;
    }
    text.append('<').append(element.getTagName());
    writeAttributes(element, text);
    if (!element.hasChildNodes()) {
      text.append("/>");
      return;
    }
    text.append('>');
    for (Node child = element.getFirstChild(); child != null; child = child.getNextSibling()) {
      write(child, text);
    }
    text.append("</").append(element.getTagName()).append('>');
  }

  private static void writeAttributes(Element element, StringBuilder text) {
    NamedNodeMap attributes = element.getAttributes();
    for (int i = 0; i < attributes.getLength(); i++) {
      Attr attribute = (Attr) attributes.item(i);
      // All text inherits the root element's fonts.
      if (!attribute.getName().equals("font-family")
          || element.getParentNode() instanceof Document) {
        text.append(' ').append(attribute.getName()).append("=\"");
        escape(attribute.getValue(), text);
        text.append('"');
      }
    }
  }

  private static void escape(String value, StringBuilder text) {
    for (int i = 0; i < value.length(); ) {
      int c = value.codePointAt(i);
      switch (c) {
        case '&' -> text.append("&amp;");
        case '<' -> text.append("&lt;");
        case '>' -> text.append("&gt;");
        case '"' -> text.append("&quot;");
        default -> text.appendCodePoint(isAllowed(c) ? c : 0xFFFD);
      }
      i += Character.charCount(c);
    }
  }

  /** XML 1.0 forbids the others even as a character reference (section 2.2). */
  private static boolean isAllowed(int c) {
    if (c < ' ') {
      return c == '\t' || c == '\n' || c == '\r';
    }
    return c < Character.MIN_SURROGATE
        || (c > Character.MAX_SURROGATE && c != 0xFFFE && c != 0xFFFF);
  }
}
