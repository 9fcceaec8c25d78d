package dev.faultline.reports;

import static org.assertj.core.api.Assertions.assertThat;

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
}
