package dev.faultline.histories.syntax;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/** Streams JSON Lines, or the elements of one JSON array. */
public final class JsonEntryReader {
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(HistoryInputLimits.NESTING)
                  .maxNumberLength(HistoryInputLimits.TOKEN_LENGTH)
                  .build())
          .build();

  /** The parts of Jackson's messages that are about its own configuration. */
  private static final Pattern JACKSON_DETAILS =
      Pattern.compile(
          ", from `[^`]*`| \\((for \\w+ starting|start marker|not recognized|consider).*|: enable `.*");

  private final Interner interner = new Interner();
  private final CharacterSource text;
  private final JsonParser json;
  private final long skippedLines;

  /** The line on which the entry being parsed starts, or 0 between entries. */
  private long entryLine;

  private JsonEntryReader(CharacterSource text) {
    this.text = text;
    skippedLines = text.line() - 1;
    json = FACTORY.createParser(ObjectReadContext.empty(), text);
  }

  /** Reads all entries, or throws a {@link MalformedLineException}. */
  public static void read(CharacterSource text, HistoryEntrySink sink) {
    JsonEntryReader entries = new JsonEntryReader(text);
    try {
      entries.readAll(sink);
    } catch (JacksonException e) {
      throw entries.malformed(JACKSON_DETAILS.matcher(e.getOriginalMessage()).replaceAll(""));
    } finally {
      entries.json.close();
    }
  }

  private void readAll(HistoryEntrySink sink) {
    boolean inArray = json.nextToken() == JsonToken.START_ARRAY;
    if (inArray) {
      json.nextToken();
    }
    for (; json.hasCurrentToken() && !json.hasToken(JsonToken.END_ARRAY); json.nextToken()) {
      text.startEntry();
      entryLine = line();
      sink.accept(value(), entryLine);
      entryLine = 0;
    }
    if (inArray && json.nextToken() != null) {
      throw malformed("expected the end of the file after the array");
    }
  }

  private @Nullable Object value() {
    return switch (json.currentToken()) {
      case START_OBJECT -> object();
      case START_ARRAY -> array();
      case VALUE_STRING -> interner.intern(json.getString());
      case VALUE_NUMBER_INT ->
          json.getNumberType() == JsonParser.NumberType.BIG_INTEGER
              ? json.getBigIntegerValue()
              : interner.intern(json.getLongValue());
      case VALUE_NUMBER_FLOAT -> json.getDoubleValue();
      case VALUE_TRUE, VALUE_FALSE -> json.getBooleanValue();
      default -> null;
    };
  }

  private Map<String, @Nullable Object> object() {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    for (String name = json.nextName(); name != null; name = json.nextName()) {
      if (members.containsKey(name)) {
        throw malformed("duplicate key " + ParsedValueHelpers.show(name));
      }
      json.nextToken();
      members.put(name, value());
    }
    return members;
  }

  private List<@Nullable Object> array() {
    List<@Nullable Object> elements = new ArrayList<>();
    while (json.nextToken() != JsonToken.END_ARRAY) {
      elements.add(value());
    }
    return elements;
  }

  private long line() {
    return skippedLines + json.currentLocation().getLineNr();
  }

  private MalformedLineException malformed(String problem) {
    return new MalformedLineException(
        entryLine > 0 ? entryLine : line(), "malformed JSON: " + problem);
  }
}
