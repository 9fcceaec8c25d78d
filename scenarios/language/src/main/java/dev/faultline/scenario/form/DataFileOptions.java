package dev.faultline.scenario.form;

import dev.faultline.scenario.datafile.DataFileTimeUnit;
import dev.faultline.scenario.datafile.NumberParser;
import dev.faultline.scenario.tree.TextFileDecoder;
import dev.faultline.scenario.tree.Tree.Mapping;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * A scenario's reference to a data file, with options that override automatic detection.
 *
 * @param value the mapping of the options, or only the file name
 */
record DataFileOptions(Path folder, Value value) {
  /** The keys for a file of which one column is read. */
  static final List<String> OF_COLUMN = List.of("file", "column", "unit", "decimal", "where");

  /** The keys for a file of which all columns are read. */
  static final List<String> OF_MATRIX = List.of("file", "unit", "decimal");

  private static final Codec<List<String>> VALUES =
      Codecs.oneOrMany(Codecs.TEXT, "a list of values");
  private static final Codec<DataFileTimeUnit> UNIT = EnumCodec.of(DataFileTimeUnit.class);
  private static final Codec<NumberParser.Mark> DECIMAL = EnumCodec.of(NumberParser.Mark.class);

  /** Parses a file, and throws an {@link IllegalArgumentException} for invalid content. */
  interface Reading<T> {
    T from(Path file) throws IOException;
  }

  Value file() {
    return value.get("file").orElse(value);
  }

  String name() {
    return Codecs.TEXT.read(file());
  }

  Optional<Value> column() {
    return value.get("column");
  }

  public Optional<DataFileTimeUnit> unit() {
    return value.get("unit").map(UNIT::read);
  }

  public Optional<NumberParser.Mark> decimal() {
    return value.get("decimal").map(DECIMAL::read);
  }

  /** Returns the columns that {@code where} filters on, each with its accepted values. */
  Map<Value, List<String>> where() {
    Map<Value, List<String>> conditions = new LinkedHashMap<>();
    Value where = value.get("where").orElse(null);
    if (where == null) {
      return conditions;
    }
    if (!(where.tree() instanceof Mapping)) {
      throw where.expected("columns with values, such as { status: 200 }");
    }
    for (Value key : where.keys(Codecs.TEXT)) {
      Value wanted = where.get(Codecs.TEXT.read(key)).orElseThrow();
      conditions.put(key, VALUES.read(wanted));
    }
    return conditions;
  }

  /** Returns all options without their source positions. */
  List<?> cacheKey() {
    Map<String, List<String>> where = new LinkedHashMap<>();
    where().forEach((key, wanted) -> where.put(Codecs.TEXT.read(key), wanted));
    return List.of(column().map(Codecs.TEXT::read), unit(), decimal(), where);
  }

  private Path resolve(String name) {
    return value
        .files()
        .flatMap(cache -> cache.source(file().tree().place()))
        .map(scenario -> scenario.resolveSibling(name))
        .orElseGet(() -> folder.resolve(name));
  }

  /** Reads a file of at most this size; any failure becomes an error at the file's name. */
  <T> T read(int mebibytes, Reading<T> reading) {
    String name = name();
    try {
      Path path = value.namesFile(resolve(name));
      if (!Files.isRegularFile(path)) {
        throw file().error("there is no file '" + name + "' relative to the scenario file");
      }
      if (Files.size(path) > (long) mebibytes << 20) {
        throw file().error("'" + name + "' is larger than " + mebibytes + " MiB");
      }
      return reading.from(path);
    } catch (InvalidPathException e) {
      throw file().error("'" + name + "' is not the name of a file");
    } catch (IllegalArgumentException e) {
      throw file().error(TextFileDecoder.withCause(String.valueOf(e.getMessage())));
    } catch (AccessDeniedException e) {
      throw file().error("'" + name + "' cannot be read: access denied");
    } catch (IOException e) {
      throw file().error("'" + name + "' cannot be read: " + e.getMessage());
    }
  }

  /** Reports how the file was read, and how it may have been misread. */
  void report(String note, List<String> warnings) {
    value.files().ifPresent(files -> files.report(value.path(), note, warnings));
  }

  /** Returns the schema of a mapping with these option keys. */
  static ObjectNode schema(List<String> keys, Schemas schemas) {
    ObjectNode where = schemas.mapOf(VALUES.schema(schemas));
    ObjectNode properties = schemas.object();
    schemas.addProperty(
        properties,
        "file",
        "The path of a table or log file, relative to the scenario.",
        Codecs.TEXT);
    schemas.addProperty(
        properties, "column", "The column's header, or its position counted from 1.", Codecs.TEXT);
    schemas.addProperty(properties, "unit", "The time unit of values that have none.", UNIT);
    schemas.addProperty(
        properties,
        "decimal",
        "The decimal separator; the other of point and comma separates thousands.",
        DECIMAL);
    properties.set(
        "where",
        schemas.described(
            "Selects only rows with these values in these columns; * matches any text.", where));
    return schemas.closedObject(properties.retain(keys), List.of("file"));
  }
}
