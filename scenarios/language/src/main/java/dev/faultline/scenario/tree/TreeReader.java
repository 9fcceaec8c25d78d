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

/**
 * Reads one YAML document. Aliases and merge keys are expanded, within a limit, so the tree shows
 * nothing of them. Tags are refused.
 */
public final class TreeReader {
  private static final int DEEPEST = 40;

  /** YAML 1.2 knows these spellings too (core schema); the parser takes them for text. */
  private static final Set<String> TRUTHS = Set.of("True", "TRUE", "False", "FALSE");

  private static final String MERGE = "<<";

  private final EventParser parser;
  private final Places places;
  private final Anchors anchors = new Anchors();
  private int depth;

  private TreeReader(EventParser parser, Places places) {
    this.parser = parser;
    this.places = places;
  }

  /**
   * Reads a file's text; each value knows its line and column.
   *
   * @param file as messages call it
   * @return empty when the document is
   * @throws InputException when the text is not YAML or uses what is refused
   */
  public static Optional<Tree> file(String file, String text) {
    return read(text, (line, column) -> new Place(file, line, column));
  }

  /**
   * Reads the value of an option; each value knows the option.
   *
   * @param option as messages call it
   * @return empty when there is no value
   * @throws InputException when the text is not YAML or uses what is refused
   */
  public static Optional<Tree> option(String option, String text) {
    Place place = Place.whole(option);
    return read(text, (line, column) -> place);
  }

  private static Optional<Tree> read(String text, Places places) {
    try (EventParser parser = EventParser.of(text)) {
      return new TreeReader(parser, places).document();
    } catch (JacksonException e) {
      throw notYaml(e, places);
    }
  }

  private Optional<Tree> document() {
    JsonToken first = parser.nextToken();
    if (first == null) {
      return Optional.empty();
    }
    Tree tree = value(first);
    if (parser.nextToken() != null) {
      throw new InputException(
          place(), "a scenario is one YAML document, and here a second begins");
    }
    return Optional.of(tree);
  }

  private Tree value(JsonToken token) {
    Place place = place();
    if (parser.isCurrentAlias()) {
      return anchors.expand(parser.getString(), place, DEEPEST - depth);
    }
    refuseTag(place);
    Optional<String> anchor = parser.anchor();
    anchor.ifPresent(anchors::begin);
    Tree tree =
        switch (token) {
          case START_OBJECT -> deeper(place, () -> mapping(place));
          case START_ARRAY -> deeper(place, () -> sequence(place));
          default -> scalar(token, place);
        };
    anchor.ifPresent(name -> anchors.define(name, tree));
    return tree;
  }

  private Tree scalar(JsonToken token, Place place) {
    String value = parser.getString();
    boolean truth = TRUTHS.contains(value) && parser.isPlain();
    return new Tree.Scalar(value, truth ? Kind.BOOLEAN : kind(token), place);
  }

  private Tree deeper(Place place, Supplier<Tree> inner) {
    if (++depth > DEEPEST) {
      throw new InputException(place, "nested more than " + DEEPEST + " levels deep");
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
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String key = parser.currentName();
      Place keyPlace = place();
      refuseTag(keyPlace);
      parser
          .anchor()
          .ifPresent(name -> anchors.define(name, new Tree.Scalar(key, Kind.TEXT, keyPlace)));
      merges |= key.equals(MERGE) && parser.isPlain();
      Entry twin = entries.get(key);
      if (twin != null) {
        throw new InputException(
            keyPlace, "the key '" + key + "' is given twice, first in line " + twin.place().line());
      }
      entries.put(key, new Entry(key, value(parser.nextToken()), keyPlace));
    }
    return new Tree.Mapping(merges ? merged(entries) : List.copyOf(entries.values()), place);
  }

  /** A mapping's own keys win over merged ones, and an earlier source wins over a later one. */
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
    if (parser.getTypeId() != null) {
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

  private static InputException notYaml(JacksonException exception, Places places) {
    if (exception.getCause() instanceof MarkedYamlEngineException marked
        && marked.getProblemMark().isPresent()) {
      Mark mark = marked.getProblemMark().get();
      return new InputException(
          places.at(mark.getLine() + 1, mark.getColumn() + 1), "not YAML: " + problem(marked));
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
            ? "expected a word as key, got a list, a mapping or an alias"
            : "not YAML: " + problem);
  }

  /** What people meet most often, in their words; anything else as the parser has it. */
  private static String problem(MarkedYamlEngineException marked) {
    String problem = marked.getProblem();
    if (problem.startsWith("found character '\\t(TAB)'")) {
      return "a tab begins nothing; indent with spaces";
    }
    if (problem.matches("expected <block end>, but found '<block \\w+ start>'")) {
      return "indented like no line above it";
    }
    return problem + context(marked);
  }

  private static String context(MarkedYamlEngineException marked) {
    if (marked.getContext() == null || marked.getContextMark().isEmpty()) {
      return "";
    }
    int line = marked.getContextMark().get().getLine() + 1;
    return " (" + marked.getContext() + ", begun in line " + line + ")";
  }

  /** Makes places of the text that is read; line and column count from 1. */
  private interface Places {
    Place at(int line, int column);
  }
}
