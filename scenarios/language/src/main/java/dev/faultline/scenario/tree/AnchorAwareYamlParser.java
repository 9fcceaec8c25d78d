package dev.faultline.scenario.tree;

import java.io.Reader;
import java.io.StringReader;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.Anchor;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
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
        new Factory().createParser(ObjectReadContext.empty(), new StringReader(text));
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

  private static final class Factory extends YAMLFactory {
    private static final long serialVersionUID = 1L;

    Factory() {
      // TreeReader detects duplicate keys itself, so that it can report both positions.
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
