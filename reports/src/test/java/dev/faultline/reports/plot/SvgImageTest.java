package dev.faultline.reports.plot;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.geom.Path2D;
import java.io.StringReader;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;

class SvgImageTest {
  @Test
  void charactersThatXmlForbidsAreReplaced() throws Exception {
    String text = "a\u0007\uFFFF\uD800<😀";

    String svg = SvgImage.of(g2 -> g2.drawString(text, 0, 20), text, 40);

    Document parsed =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(new InputSource(new StringReader(svg)));
    assertThat(parsed.getDocumentElement().getTextContent())
        .isEqualTo("a\uFFFD\uFFFD\uFFFD<😀".repeat(2));
  }

  @Test
  void coordinatesHaveAtMostTwoDecimals() {
    Path2D path = new Path2D.Double();
    path.moveTo(0.5, 1172.5);
    path.lineTo(-0.5, -7.5);
    path.lineTo(12.499, 3.14159);
    path.lineTo(40, 0.25);

    assertThat(SvgImage.of(g2 -> g2.draw(path), "", 40))
        .contains("d=\"M0.5 1172.5 L-0.5 -7.5 L12.5 3.14 L40 0.25\"");
  }
}
