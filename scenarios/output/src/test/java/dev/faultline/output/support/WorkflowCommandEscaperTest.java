package dev.faultline.output.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkflowCommandEscaperTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final WorkflowCommandEscaper escaper = new WorkflowCommandEscaper(out);

  private String escaped(String text) throws IOException {
    for (byte single : text.getBytes(UTF_8)) {
      escaper.write(single);
    }
    return out.toString(UTF_8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " \t", "text\n", "text\r", "\u00a0\u2003", "\u200b"})
  void aLineDoesNotBeginWithTwoColons(String before) throws IOException {
    assertThat(escaped(before + "::error::x")).isEqualTo(before + ":\\u003aerror::x");
  }

  @Test
  void theOlderFormIsEscapedAnywhere() throws IOException {
    assertThat(escaped("a ###[error]x")).isEqualTo("a ###\\u005berror]x");
  }

  @Test
  void otherTextStays() throws IOException {
    String text = "✓ Map::get [::1] ## [a] #[b]\n: a: b\n";

    assertThat(escaped(text)).isEqualTo(text);
  }

  @Test
  void anOwnCommandGetsItsOwnLine() throws IOException {
    escaper.write('x');
    escaper.writeCommand("::error::y");

    assertThat(escaped("::z")).isEqualTo("x\n::error::y\n:\\u003az");
  }
}
