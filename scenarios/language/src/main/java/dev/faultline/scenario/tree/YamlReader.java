package dev.faultline.scenario.tree;

import dev.faultline.scenario.tree.Tree.Entry;
import dev.faultline.scenario.tree.Tree.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Supplier;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;

/** Parses one YAML document. It expands aliases and merge keys up to a limit, and rejects tags. */
public final class YamlReader {
  private static final int MAX_DEPTH = 40;

  /** The schemas in Kubernetes resource definitions are nested far deeper than scenarios. */
  private static final int MAX_FOREIGN_DEPTH = 200;

  /** Booleans in the YAML 1.2 core schema that the parser reads as text. */
  private static final Set<String> BOOLEANS = Set.of("True", "TRUE", "False", "FALSE");

  private static final String MERGE = "<<";

  private final AnchorAwareYamlParser parser;
  private final Places places;
  private final YamlAnchors anchors = new YamlAnchors();
  private final boolean isForeign;
  private final int maxDepth;
  private int depth;

  private YamlReader(AnchorAwareYamlParser parser, Places places, boolean isForeign) {
    this.isForeign = isForeign;
    this.maxDepth = isForeign ? MAX_FOREIGN_DEPTH : MAX_DEPTH;
    this.parser = parser;
    this.places = places;
  }

  /**
   * Parses a file's text; each value records its line and column.
   *
   * @param file the file name for messages
   * @return empty for an empty document
   * @throws InputException when the text is not YAML or uses an unsupported feature
   */
  public static Optional<Tree> file(String file, String text) {
    try {
      return read(text, (line, column) -> new Place(file, line, column));
    } catch (InputException e) {
      throw SecretKeyDetector.masked(e, text);
    }
  }

  /**
   * Parses the value of a command-line option; each value records the option as its position.
   *
   * @param option the option for messages
   * @return empty when there is no value
   * @throws InputException when the text is not YAML or uses an unsupported feature
   */
  public static Optional<Tree> option(String option, String text) {
    Place place = Place.whole(option);
    return read(text, (line, column) -> place);
  }

  /**
   * Parses all documents of a file that was written for another tool. Tags are accepted. So is a
   * nested key that is repeated with the same scalar, as the labels of Helm charts often are.
   *
   * @param file the file name for messages
   * @throws InputException when the text is not YAML, or repeats a key in any other way
   */
  public static List<Tree> documents(String file, String text) {
    Places places = (line, column) -> new Place(file, line, column);
    try (AnchorAwareYamlParser parser = AnchorAwareYamlParser.of(text)) {
      YamlReader reader = new YamlReader(parser, places, true);
      List<Tree> documents = new ArrayList<>();
      for (JsonToken first = parser.nextToken(); first != null; first = parser.nextToken()) {
        documents.add(reader.value(first));
      }
      return documents;
    } catch (JacksonException e) {
      throw notYaml(e, text, places);
    }
  }

  private static Optional<Tree> read(String text, Places places) {
    try (AnchorAwareYamlParser parser = AnchorAwareYamlParser.of(text)) {
      return new YamlReader(parser, places, false).document();
    } catch (JacksonException e) {
      throw notYaml(e, text, places);
    }
  }

  private Optional<Tree> document() {
    JsonToken first = parser.nextToken();
    if (first == null) {
      return Optional.empty();
    }
    Tree tree = value(first);
    if (hasAnotherDocument()) {
      throw new InputException(
          place(),
          "a scenario must be one YAML document, but here a second begins"
              + (KubernetesManifestDetector.isOne(tree)
                  ? "; " + KubernetesManifestDetector.ADVICE
                  : ""));
    }
    return Optional.of(tree);
  }

  /** Skips empty documents, such as the one that a {@code ---} in the last line begins. */
  private boolean hasAnotherDocument() {
    while (parser.nextToken() != null) {
      if (!parser.isEmptyScalar()) {
        return true;
      }
    }
    return false;
  }

  private Tree value(JsonToken token) {
    Place place = place();
    if (parser.isCurrentAlias()) {
      return anchors.expand(parser.getString(), place, maxDepth - depth);
    }
    refuseTag(place);
    Optional<String> anchor = parser.anchor();
    anchor.ifPresent(anchors::begin);
    Tree tree =
        switch (token) {
          case START_OBJECT -> nested(place, () -> mapping(place));
          case START_ARRAY -> nested(place, () -> sequence(place));
          default -> scalar(token, place);
        };
    anchor.ifPresent(name -> anchors.define(name, tree));
    return tree;
  }

  private Tree scalar(JsonToken token, Place place) {
    String value = parser.getString();
    boolean truth = BOOLEANS.contains(value) && parser.isPlain();
    return new Tree.Scalar(value, truth ? Kind.BOOLEAN : kind(token), place);
  }

  private Tree nested(Place place, Supplier<Tree> inner) {
    if (++depth > maxDepth) {
      throw InputException.withoutInput(place, "nested more than " + maxDepth + " levels deep");
    }
    Tree tree = inner.get();
    depth--;
    return tree;
  }

  private Tree sequence(Place place) {
    List<Tree> items = new ArrayList<>();
    for (JsonToken token = parser.nextToken();
        token != JsonToken.END_ARRAY;
        token = parser.nextToken()) {
      items.add(value(token));
    }
    return new Tree.Sequence(items, place);
  }

  private Tree mapping(Place place) {
    SequencedMap<String, Entry> entries = new LinkedHashMap<>();
    boolean merges = false;
    Optional<Mark> plainEnd = Optional.empty();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String key = parser.currentName();
      Place keyPlace = place();
      boolean followsComma = parser.isPlain() && plainEnd.filter(parser::followsComma).isPresent();
      Mark keyEnd = parser.end();
      refuseTag(keyPlace);
      parser
          .anchor()
          .ifPresent(name -> anchors.define(name, new Tree.Scalar(key, Kind.TEXT, keyPlace)));
      merges |= key.equals(MERGE) && parser.isPlain();
      Tree value = value(parser.nextToken());
      if (followsComma && isRest(key, value, entries.lastEntry().getValue())) {
        Entry whole = joined(entries.lastEntry().getValue(), key);
        entries.put(whole.key(), whole);
        plainEnd = Optional.of(keyEnd);
        continue;
      }
      plainEnd = !isForeign && parser.isPlain() ? Optional.of(parser.end()) : Optional.empty();
      Entry duplicate = entries.get(key);
      if (duplicate != null && !isForeign) {
        throw new InputException(
            keyPlace,
            "the key '" + key + "' is given twice, first in line " + duplicate.place().line());
      }
      if (duplicate != null && (depth == 1 || !isSameScalar(duplicate.value(), value))) {
        throw InputException.withoutInput(
            keyPlace,
            (key.matches("[A-Za-z][A-Za-z./-]{0,62}") ? "the key '" + key + "'" : "this key")
                + " is given twice, first in line "
                + duplicate.place().line()
                + (depth == 1 ? "; a line with --- must separate two documents" : ""));
      }
      entries.put(key, new Entry(key, value, keyPlace));
    }
    return new Tree.Mapping(merges ? merged(entries) : List.copyOf(entries.values()), place);
  }

  private static boolean isSameScalar(Tree first, Tree second) {
    return first instanceof Tree.Scalar one
        && second instanceof Tree.Scalar other
        && one.text().equals(other.text());
  }

  /**
   * Returns whether a key without a value is the rest of the value before its comma. YAML reads
   * {@code { a: 1,5 }} as {@code a: 1} and a key {@code 5}; an error should be about {@code 1,5}.
   */
  private static boolean isRest(String key, Tree value, Entry before) {
    return value instanceof Tree.Scalar none
        && none.kind() == Kind.NOTHING
        && before.value() instanceof Tree.Scalar start
        && (SecretKeyDetector.isSecret(before.key())
            || (start.text().matches(".*[0-9]") && key.matches("[0-9].*")));
  }

  private static Entry joined(Entry start, String rest) {
    String text = ((Tree.Scalar) start.value()).text() + "," + rest;
    return new Entry(
        start.key(), new Tree.Scalar(text, Kind.TEXT, start.value().place()), start.place());
  }

  /**
   * Returns a mapping's entries with its YAML merge keys ({@code <<}) expanded. The mapping's own
   * keys win over merged ones, and an earlier merged mapping wins over a later one.
   */
  private static List<Entry> merged(SequencedMap<String, Entry> own) {
    SequencedMap<String, Entry> all = new LinkedHashMap<>();
    for (Entry entry : own.values()) {
      if (!entry.key().equals(MERGE)) {
        all.put(entry.key(), entry);
        continue;
      }
      for (Tree source :
          entry.value() instanceof Tree.Sequence list ? list.items() : List.of(entry.value())) {
        if (!(source instanceof Tree.Mapping mapping)) {
          throw new InputException(
              source.place(),
              "expected a mapping to merge, or a list of mappings, got " + source.description());
        }
        mapping.entries().forEach(inherited -> all.putIfAbsent(inherited.key(), inherited));
      }
    }
    return List.copyOf(all.values());
  }

  private void refuseTag(Place place) {
    if (parser.getTypeId() != null && !isForeign) {
      throw new InputException(place, "tags are not part of the scenario language");
    }
  }

  private static Kind kind(JsonToken token) {
    return switch (token) {
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> Kind.NUMBER;
      case VALUE_TRUE, VALUE_FALSE -> Kind.BOOLEAN;
      case VALUE_NULL -> Kind.NOTHING;
      default -> Kind.TEXT;
    };
  }

  private Place place() {
    TokenStreamLocation location = parser.currentTokenLocation();
    return places.at(location.getLineNr(), location.getColumnNr());
  }

  private static InputException notYaml(JacksonException exception, String text, Places places) {
    if (exception.getCause() instanceof MarkedYamlEngineException marked
        && marked.getProblemMark().isPresent()) {
      Mark mark = marked.getProblemMark().get();
      String line = text.lines().skip(mark.getLine()).findFirst().orElse("");
      boolean isIndentation =
          line.chars().limit(mark.getColumn()).allMatch(Character::isWhitespace);
      return notYaml(marked, isIndentation, places.at(mark.getLine() + 1, mark.getColumn() + 1));
    }
    TokenStreamLocation location = exception.getLocation();
    Place place =
        location == null
            ? places.at(1, 1)
            : places.at(location.getLineNr(), location.getColumnNr());
    String problem = exception.getOriginalMessage();
    return new InputException(
        place,
        problem.startsWith("Expected a property name")
            ? "expected a scalar key, got a list, a mapping or an alias"
            : "not YAML: " + problem);
  }

  /** Rewords the most common parser errors, and passes the others through. */
  private static InputException notYaml(
      MarkedYamlEngineException marked, boolean isIndentation, Place place) {
    String problem = marked.getProblem();
    if (problem.startsWith("found character '\\t(TAB)'")) {
      return InputException.withoutInput(
          place,
          isIndentation
              ? "not YAML: tabs are not allowed for indentation; use spaces"
              : "expected a space, got a tab; replace it");
    }
    if (problem.matches("expected <block end>, but found '<block \\w+ start>'")) {
      return InputException.withoutInput(
          place, "not YAML: the indentation matches no enclosing block");
    }
    return new InputException(place, "not YAML: " + problem + context(marked));
  }

  private static String context(MarkedYamlEngineException marked) {
    if (marked.getContext() == null || marked.getContextMark().isEmpty()) {
      return "";
    }
    int line = marked.getContextMark().get().getLine() + 1;
    return " (" + marked.getContext() + ", begun in line " + line + ")";
  }

  private interface Places {
    Place at(int line, int column);
  }
}
