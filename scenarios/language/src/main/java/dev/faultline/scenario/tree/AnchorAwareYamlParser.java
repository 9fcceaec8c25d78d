package dev.faultline.scenario.tree;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.io.IOContext;
import tools.jackson.core.util.BufferRecycler;
import tools.jackson.dataformat.yaml.YAMLFactory;
import tools.jackson.dataformat.yaml.YAMLParser;

/** Extends Jackson's YAML parser to expose the anchors and the quoting of scalars. */
final class AnchorAwareYamlParser extends YAMLParser {
  private AnchorAwareYamlParser(
      ObjectReadContext context,
      IOContext io,
      BufferRecycler buffers,
      int features,
      int yamlFeatures,
      Reader text) {
    super(
        context,
        io,
        buffers,
        features,
        yamlFeatures,
        // The caller has already checked the size of the text.
        LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build(),
        text);
  }

  static AnchorAwareYamlParser of(String text) {
    return (AnchorAwareYamlParser)
        new Factory().createParser(ObjectReadContext.empty(), new CodePointReader(text));
  }

  /** Returns the anchor of the current key or value, which must not be an alias. */
  Optional<String> anchor() {
    return _lastEvent instanceof NodeEvent node
        ? node.getAnchor().map(Anchor::getValue)
        : Optional.empty();
  }

  /** Returns whether the current key or value is an unquoted scalar. */
  boolean isPlain() {
    return _lastEvent instanceof ScalarEvent scalar && scalar.isPlain();
  }

  /** Returns whether the current value has no text at all, not even quotes. */
  boolean isEmptyScalar() {
    return _lastEvent instanceof ScalarEvent scalar
        && scalar.isPlain()
        && scalar.getValue().isEmpty();
  }

  /** Returns where the current key or value ends. */
  Mark end() {
    return _lastEvent.getEndMark().orElseThrow();
  }

  /** Returns whether the current key is separated from a value by a comma and nothing else. */
  boolean followsComma(Mark valueEnd) {
    Mark start = _lastEvent.getStartMark().orElseThrow();
    return start.getLine() == valueEnd.getLine() && start.getColumn() == valueEnd.getColumn() + 1;
  }

  /**
   * Never ends a read within a surrogate pair. SnakeYAML would read the second half past the end of
   * its buffer.
   */
  private static final class CodePointReader extends StringReader {
    CodePointReader(String text) {
      super(text);
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      int count = super.read(buffer, offset, length);
      return count > 1 && Character.isHighSurrogate(buffer[offset + count - 1])
          ? count + (int) skip(-1)
          : count;
    }
  }

  private static final class Factory extends YAMLFactory {
    private static final long serialVersionUID = 1L;

    Factory() {
      // YamlReader detects duplicate keys itself, so that it can report both positions.
      super(YAMLFactory.builder().disable(StreamReadFeature.STRICT_DUPLICATE_DETECTION));
    }

    @Override
    protected YAMLParser _createParser(ObjectReadContext context, IOContext io, Reader text) {
      return new AnchorAwareYamlParser(
          context,
          io,
          _getBufferRecycler(),
          getStreamReadFeatures(),
          getFormatReadFeatures(),
          text);
    }
  }
}
